/// Compares the public API of today's build with that of the last release, `src/test/resources/api`.
@NullMarked
package dev.pando.compat.api;

import org.jspecify.annotations.NullMarked;
