/// An action that is declared as a bean.
@NullMarked
package dev.pando.mistakes.component;

import org.jspecify.annotations.NullMarked;
