/// `pando status`, `pando top` and `pando events`: a node's console in a terminal.
@NullMarked
package dev.pando.cli.watch;

import org.jspecify.annotations.NullMarked;
