/// An application whose parts use each other in every direction, and four ways to run it.
@NullMarked
package dev.pando.market;

import org.jspecify.annotations.NullMarked;
