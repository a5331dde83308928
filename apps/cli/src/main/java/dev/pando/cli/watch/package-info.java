/// `pando status`, `pando top` and `pando events`: what a node's console tells, in a terminal.
@NullMarked
package dev.pando.cli.watch;

import org.jspecify.annotations.NullMarked;
