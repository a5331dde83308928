/// Lets other modules ask `core.spi` for spare carrier threads. It depends on no other package.
@NullMarked
package dev.pando.core.internal.carriers;

import org.jspecify.annotations.NullMarked;
