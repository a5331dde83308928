/// An action that cannot be stored.
@NullMarked
package dev.pando.mistakes.unserializable;

import org.jspecify.annotations.NullMarked;
