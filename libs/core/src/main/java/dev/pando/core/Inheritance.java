package dev.pando.core;

/// The state that a [Handoff] server inherits from its predecessor. It is the first item in the server's mailbox.
///
/// @hidden
public sealed interface Inheritance {

    /// The exported state of the predecessor.
    ///
    /// @hidden
    record Of(Exported exported) implements Inheritance {}

    /// There is no state. The server starts with `init`, and then receives [StateLost].
    ///
    /// @param reason why there is no state
    /// @hidden
    record Lost(ExitReason reason) implements Inheritance {}
}
