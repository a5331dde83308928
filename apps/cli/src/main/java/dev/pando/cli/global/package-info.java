/// `pando global`: shows and changes who votes on the names of a registry. [GlobalCommand] has the subcommands,
/// and `GlobalDesk` asks a node of the cluster.
@NullMarked
package dev.pando.cli.global;

import org.jspecify.annotations.NullMarked;
