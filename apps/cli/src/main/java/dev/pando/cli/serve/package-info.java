/// `pando serve`: a node that takes donations over HTTP. Start with [ServeCommand], which puts the node together.
@NullMarked
package dev.pando.cli.serve;

import org.jspecify.annotations.NullMarked;
