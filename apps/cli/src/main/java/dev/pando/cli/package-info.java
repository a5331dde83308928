/// The `pando` command. [Main] finds its subcommands, each a [Subcommand], on the class path.
///
/// - The subcommands are in the packages `backup`, `demo`, `global`, `imports`, `node`, `serve` and `watch`, and
///   `ledger` opens their ledgers. The modules `proof` and `bench` add theirs.
/// - All of them use [UsageException] for errors that the user can fix, [NodeJvm] to start another JVM, and [Json].
/// - [Say] and [RegistriesHere] run on other nodes.
@NullMarked
package dev.pando.cli;

import org.jspecify.annotations.NullMarked;
