/// The proving ground: runs the library under faults that are drawn from a seed, and checks its promises.
/// `simulate` does so in virtual time, `chaos` on real nodes.
@NullMarked
package dev.pando.proof;

import org.jspecify.annotations.NullMarked;
