/// Servers that are written as if they were beans.
@NullMarked
package dev.pando.mistakes.servers;

import org.jspecify.annotations.NullMarked;
