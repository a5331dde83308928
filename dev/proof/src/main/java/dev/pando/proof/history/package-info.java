/// The export of the histories of `simulate` and `chaos` for other checkers: [JsonHistory].
@NullMarked
package dev.pando.proof.history;

import org.jspecify.annotations.NullMarked;
