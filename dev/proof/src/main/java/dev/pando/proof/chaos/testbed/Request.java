package dev.pando.proof.chaos.testbed;

import java.util.List;

/// A request to the [Workload] of a node.
///
/// @param peer the node that it concerns, or empty
/// @param count its meaning depends on `what`
/// @param ids the children or keys that it concerns
public record Request(What what, String peer, int count, List<String> ids) {

    public enum What {
        /// Returns a snapshot of the workload.
        SNAPSHOT,
        /// Starts the workload, with `count` as its size or turn.
        WORK,
        /// Pauses the workload, or resets its measurements.
        REST,
        /// Calls each other node, and reports the calls that failed as faults.
        CALLS,
        /// Sends to the peer as fast as back-pressure allows, until the session ends.
        FLOOD,
        /// Starts children, or registers keys.
        START,
        /// Terminates children, or the holders of the turns up to `count`.
        TERMINATE,
        /// Waits until earlier starts and terminations are done.
        WAIT,
        /// Makes the peer a voter.
        ADD,
        /// Removes the peer from the voters.
        REMOVE,
        /// Sets the wall clock `count` minutes ahead.
        SET_CLOCK,
        /// Keeps all processors busy for `count` milliseconds.
        COMPUTE,
        /// Returns the name of the coordinator, or an empty string if the node knows none.
        COORDINATOR,
        /// Shuts the node down gracefully. This request has no answer.
        LEAVE
    }

    /// A line of a node's standard input. The node's [NodeLine.Answer] has the same number.
    public record Numbered(long number, Request request) {}

    public static Request of(What what) {
        return of(what, 0);
    }

    public static Request of(What what, int count) {
        return new Request(what, "", count, List.of());
    }

    public static Request of(What what, String peer) {
        return new Request(what, peer, 0, List.of());
    }

    public static Request of(What what, List<String> ids) {
        return new Request(what, "", 0, List.copyOf(ids));
    }

    /// For a workload that does not know this request.
    public IllegalArgumentException unsupported() {
        return new IllegalArgumentException("this workload does not handle " + what);
    }
}
