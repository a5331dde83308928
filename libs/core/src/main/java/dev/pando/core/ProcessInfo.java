package dev.pando.core;

import java.util.Optional;

/// A snapshot of a process, taken without sending it a message.
///
/// @param label the simple name of the behaviour's class; for a lambda, the enclosing class
/// @param parent the process that started it with a link
/// @param waiting messages in its mailbox
/// @param taken how many messages it has taken; wraps at 32 bits
/// @param restarts how often its supervisor has restarted it
/// @param links how many processes it is linked to
/// @param watchers how many monitors watch it
public record ProcessInfo(
        Pid pid,
        String label,
        Optional<Name> name,
        Optional<Pid> parent,
        int waiting,
        int taken,
        int restarts,
        int links,
        int watchers) {}
