package dev.pando.cli;

/// A subcommand of `pando` that [Main] finds on the class path.
///
/// The class has picocli's `@Command` and a public constructor without parameters, and its module names it in
/// `META-INF/services/dev.pando.cli.Subcommand`.
public interface Subcommand {

    /// Called before the options are parsed, if the command line names this subcommand. It may begin work in the
    /// background.
    ///
    /// @hidden
    default void prepare() {}
}
