package dev.pando.proof.chaos.children;

import dev.pando.core.Pid;
import dev.pando.core.Token;
import dev.pando.horde.Child;
import dev.pando.horde.SupervisorStatus;
import dev.pando.proof.chaos.testbed.Request;
import java.util.List;
import java.util.Optional;

/// A node's view of the children, and its observations in the current cycle.
///
/// @param lives processes that were born here: those that live, and those that have ended
/// @param found where each child is found here
/// @param listed what all nodes listed as theirs when this one asked them
/// @param status of the node's supervisor, if it replied
/// @param answered how many calls of this node each process has answered
/// @param orders the starts and terminations that the node was asked for
/// @param done how many calls were answered, starts and ends included
/// @param failed how many were not
public record ChildrenSnapshot(
        long incarnation,
        List<Life> lives,
        List<Found> found,
        List<Child> listed,
        Optional<SupervisorStatus> status,
        List<Answered> answered,
        List<Order> orders,
        long done,
        long failed,
        List<String> faults) {

    /// A process of a child.
    ///
    /// @param token of the claim that it was started under
    /// @param over it has handled its last signal
    /// @param counts its state, if it replied: the calls that each process of the child has counted
    /// @param winners the winner in each `NameConflict` that it received
    /// @param stopped it was terminated
    public record Life(
            String id,
            Pid pid,
            Token token,
            boolean alive,
            boolean over,
            Optional<List<Count>> counts,
            List<Pid> winners,
            boolean stopped) {

        /// Whether it runs and has received no exit signal.
        public boolean isLiving() {
            return alive && winners.isEmpty() && !stopped;
        }
    }

    public record Found(String id, Pid pid) {}

    public record Count(Pid pid, long calls) {}

    /// How many calls of one node a process of a child has answered.
    public record Answered(String id, Pid pid, long calls) {}

    /// A child that was to be started or terminated.
    ///
    /// @param begunMillis by the wall clock
    /// @param failure why it is not certain that it was; absent when it is
    public record Order(Request.What what, String id, long begunMillis, Optional<String> failure) {
        public boolean isDone() {
            return failure.isEmpty();
        }
    }
}
