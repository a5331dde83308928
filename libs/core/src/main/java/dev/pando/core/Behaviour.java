package dev.pando.core;

import java.util.List;

/// What a process does: a [GenServer], a [Supervisor], a [DynamicSupervisor], or a plain [ProcessBody].
///
/// A behaviour that is a record can be part of a [ChildSpec] that is sent to other nodes.
public sealed interface Behaviour permits GenServer, Supervisor, DynamicSupervisor, ProcessBody, BehaviourWithVia {

    /// The types that this behaviour will request from [Self#resource]. A node that lacks one of them cannot run
    /// it.
    default List<Class<?>> resources() {
        return List.of();
    }

    /// The capacity of the mailbox, for back-pressure. The default is unbounded, as in OTP. The start fails if the
    /// number is below 1.
    ///
    /// When the mailbox is full, a sender on this node waits for 5 seconds, or until the deadline of its call, and
    /// then gets `Overloaded`. Calls from other nodes are refused with `Overloaded` at once; other messages from
    /// there are dropped, counted and logged. Exits, monitors, timers and messages that a process sends to itself
    /// bypass the bound. Two bounded processes that send to each other can block each other.
    default int mailboxMax() {
        return Integer.MAX_VALUE;
    }
}
