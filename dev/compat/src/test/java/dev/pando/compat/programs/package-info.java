/// Programs as users of release 0.1 wrote them. What the others may add, these do not use.
@NullMarked
package dev.pando.compat.programs;

import org.jspecify.annotations.NullMarked;
