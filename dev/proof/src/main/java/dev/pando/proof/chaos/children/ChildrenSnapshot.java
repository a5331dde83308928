package dev.pando.proof.chaos.children;

import dev.pando.core.Pid;
import dev.pando.core.Token;
import dev.pando.horde.Child;
import dev.pando.horde.SupervisorStatus;
import dev.pando.proof.chaos.testbed.Request;
import java.util.List;
import java.util.Optional;

/// What a node in a namespace knows of the children, and has seen of them since it was last told
/// to forget that.
///
/// @param lives processes that were born here: those that live, and those that have ended
/// @param found where each child is found here
/// @param listed what all nodes listed as theirs when this one asked them
/// @param status how the node's supervisor stands, when it answers
/// @param answered how many calls of this node each process has answered
/// @param orders what the node was told to do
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
    /// @param over it has heard all that it will
    /// @param counts its state, when it tells it: how many calls each process of the child has counted
    /// @param winners to whom it was told to have lost its id, each time that it was
    /// @param stopped it was told to end for good
    public record Life(
            String id,
            Pid pid,
            Token token,
            boolean alive,
            boolean over,
            Optional<List<Count>> counts,
            List<Pid> winners,
            boolean stopped) {

        /// Whether it runs, and nobody has told it to end.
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
