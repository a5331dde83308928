package dev.pando.horde.internal.supervisor;

import dev.pando.core.Call;
import dev.pando.core.Cast;
import dev.pando.core.ChildSpec;
import dev.pando.core.ExitReason;
import dev.pando.core.Exported;
import dev.pando.core.Inheritance;
import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import dev.pando.core.Ref;
import dev.pando.core.Token;
import dev.pando.core.wire.Feature;
import dev.pando.core.wire.Requires;
import dev.pando.core.wire.WireName;
import dev.pando.horde.Arrival;
import dev.pando.horde.Child;
import dev.pando.horde.SupervisorMembers;
import dev.pando.horde.SupervisorStatus;
import java.util.List;
import java.util.Optional;

/// The messages of a distributed supervisor's server: from callers, from the supervisor's servers on other
/// nodes, which are called peers here, and from itself, by timer.
///
/// Nodes of release 0.1 know most of them by other names, which [WireName] gives.
public sealed interface SupervisorProtocol {

    /// A caller on this node asks for a child, which may run on any node.
    @WireName("dev.pando.horde.SupervisorProtocol$Ensure")
    record Ensure(ChildSpec spec, long budgetNanos) implements SupervisorProtocol, Call<Ensured> {}

    sealed interface Ensured {
        @WireName("dev.pando.horde.SupervisorProtocol$Ensured$Runs")
        record Runs(Pid pid, boolean started) implements Ensured {}

        @WireName("dev.pando.horde.SupervisorProtocol$Ensured$NotStarted")
        record NotStarted(ExitReason reason) implements Ensured {}
    }

    /// A caller asks for the end of a child. Its record goes as well.
    @WireName("dev.pando.horde.SupervisorProtocol$Terminate")
    record Terminate(String id) implements SupervisorProtocol, Call<Terminated> {}

    /// Answered once this server has handled all messages that came before.
    @WireName("dev.pando.horde.SupervisorProtocol$CatchUp")
    record CatchUp() implements SupervisorProtocol, Call<Boolean> {}

    /// The children that this node owns, in order of their ids.
    ///
    /// @param after the last id of the page before; empty for the first page
    @WireName("dev.pando.horde.SupervisorProtocol$ListOwned")
    record ListOwned(String after, int limit) implements SupervisorProtocol, Call<List<Child>> {}

    /// A caller asks how many children this node knows, by their state.
    @WireName("dev.pando.horde.SupervisorProtocol$Count")
    record Count() implements SupervisorProtocol, Call<SupervisorStatus> {}

    /// Answered once this node sees a majority of the voters.
    @WireName("dev.pando.horde.SupervisorProtocol$WaitForQuorum")
    record WaitForQuorum(long budgetNanos) implements SupervisorProtocol, Call<Boolean> {}

    @WireName("dev.pando.horde.SupervisorProtocol$Terminated")
    enum Terminated {
        DONE,
        NOT_FOUND,
        /// This node sees too few voters.
        NO_QUORUM,
        /// Another node owns it; ask there.
        ELSEWHERE
    }

    /// This node stops, and hands its children over. Answered when nothing more can go, with the number of
    /// children that are left.
    @WireName("dev.pando.horde.SupervisorProtocol$Leave")
    record Leave() implements SupervisorProtocol, Call<Integer> {}

    /// Reverts [Leave]. The answer is the reason for a refusal.
    @Requires(Feature.HEALTH)
    record Undrain() implements SupervisorProtocol, Call<Optional<String>> {}

    @Requires(Feature.HEALTH)
    record Members() implements SupervisorProtocol, Call<SupervisorMembers> {}

    /// A caller asks for the move of a child to another node.
    @WireName("dev.pando.horde.SupervisorProtocol$Move")
    record Move(String id, NodeName to) implements SupervisorProtocol, Call<Moved> {}

    @WireName("dev.pando.horde.SupervisorProtocol$Moved")
    enum Moved {
        /// It runs there.
        DONE,
        NOT_FOUND,
        /// Another node owns it; ask there.
        ELSEWHERE,
        /// It cannot go there.
        STAYS
    }

    /// A caller asks for the move of all children of this node that placement would give to others now.
    ///
    /// @param dry whether to count them only
    @WireName("dev.pando.horde.SupervisorProtocol$Redistribute")
    record Redistribute(boolean dry) implements SupervisorProtocol, Call<Integer> {}

    @WireName("dev.pando.horde.SupervisorProtocol$Synced")
    record Synced(Sync sync) implements SupervisorProtocol, Cast {}

    /// A peer asks this node to start a child, or to pass that on to the node that runs it.
    ///
    /// @param requester the server that asked first, and gets the answer
    /// @param hops how often the request has been passed on
    @WireName("dev.pando.horde.SupervisorProtocol$Place")
    record Place(ChildSpec spec, Pid requester, int hops) implements SupervisorProtocol, Cast {}

    /// Answers `Place`: the child runs.
    ///
    /// @param started whether it was started for this request
    @WireName("dev.pando.horde.SupervisorProtocol$Placed")
    record Placed(Entry entry, boolean started) implements SupervisorProtocol, Cast {}

    /// Answers `Place`: the child did not start.
    @WireName("dev.pando.horde.SupervisorProtocol$NotPlaced")
    record NotPlaced(String id, ExitReason reason) implements SupervisorProtocol, Cast {}

    /// Answers `Place`: the node that the request was passed on to is lost.
    @WireName("dev.pando.horde.SupervisorProtocol$AskAgain")
    record AskAgain(String id) implements SupervisorProtocol, Cast {}

    /// A peer asks this node to take news in and to confirm them.
    ///
    /// @param of names the decision that waits for this
    @WireName("dev.pando.horde.SupervisorProtocol$Witness")
    record Replicate(Token of, Sync.News news) implements SupervisorProtocol, Cast {}

    /// Answers `Replicate` at once, and `Placed` with the next batch: the sender knows these decisions.
    @WireName("dev.pando.horde.SupervisorProtocol$Witnessed")
    record Replicated(List<Token> of) implements SupervisorProtocol, Cast {}

    /// A peer hands a child over.
    ///
    /// @param former the child's record under the claim of the sender
    /// @param from the sender
    /// @param merged other states that were merged into the one that goes along, see [Merge]
    /// @param cause why; release 0.1 does not say
    @WireName("dev.pando.horde.SupervisorProtocol$Adopt")
    record Adopt(
            Entry former, Optional<Inheritance> inheritance, Pid from, List<Ref> merged, Optional<Arrival.Cause> cause)
            implements SupervisorProtocol, Cast {}

    /// Answers `Adopt`: the child runs under a claim of the sender.
    ///
    /// @param former token of the claim under which it was handed over
    @WireName("dev.pando.horde.SupervisorProtocol$Adopted")
    record Adopted(Entry now, Token former) implements SupervisorProtocol, Cast {}

    /// Answers `Adopt`: the child does not run here.
    ///
    /// @param tried whether the sender tried to start it; always `false` from release 0.1
    @WireName("dev.pando.horde.SupervisorProtocol$NotAdopted")
    record NotAdopted(String id, Token former, ExitReason reason, boolean tried) implements SupervisorProtocol, Cast {}

    /// The state of a copy that has lost to another one after a partition, to be merged into that one.
    ///
    /// @param receipt empty if the sender or the receiver is of release 0.1, which confirms nothing
    @WireName("dev.pando.horde.SupervisorProtocol$Merge")
    record Merge(String id, Exported exported, Optional<Receipt> receipt) implements SupervisorProtocol, Cast {}

    /// What the receiver of a state needs to confirm it.
    ///
    /// @param state names the state
    /// @param contained other states that were merged into it
    /// @param from the server that keeps the state until then
    @Requires(Feature.MERGE_RECEIPTS)
    record Receipt(Ref state, List<Ref> contained, Pid from) {}

    /// Answers a `Merge` that has a receipt: the running child has merged the state.
    @Requires(Feature.MERGE_RECEIPTS)
    record Merged(String id, Ref state) implements SupervisorProtocol, Cast {}

    /// Time to ask a child again for its state, which its move needs.
    @WireName("dev.pando.horde.SupervisorProtocol$SuspendAgain")
    record SuspendAgain(String id, long step) implements SupervisorProtocol, Cast {}

    /// Time to offer a child again that all nodes have refused.
    @Requires(Feature.MERGE_RECEIPTS)
    record OfferAgain(String id, long step) implements SupervisorProtocol, Cast {}

    /// The move of a child has taken too long.
    @WireName("dev.pando.horde.SupervisorProtocol$MoveOverdue")
    record MoveOverdue(String id, long step) implements SupervisorProtocol, Cast {}

    /// Time to ask a copy that has lost again for its state.
    @Requires(Feature.MERGE_RECEIPTS)
    record ExportAgain(Pid pid) implements SupervisorProtocol, Cast {}

    /// A copy that has lost has taken too long to give its state away.
    @WireName("dev.pando.horde.SupervisorProtocol$StandBack")
    record ExportOverdue(Pid pid) implements SupervisorProtocol, Cast {}

    /// Time to move children to where they belong, unless the members of the cluster have changed again.
    ///
    /// @param change the number of the last change
    @WireName("dev.pando.horde.SupervisorProtocol$Settled")
    record Settled(long change) implements SupervisorProtocol, Cast {}

    /// Time to move the next few children.
    @WireName("dev.pando.horde.SupervisorProtocol$Spread")
    record Rebalance() implements SupervisorProtocol, Cast {}

    /// A peer says which owners of children it misses.
    @WireName("dev.pando.horde.SupervisorProtocol$Missing")
    record ReportFailures(Pid server, FailureReports.Report statement) implements SupervisorProtocol, Cast {}

    /// A peer asks whether this node still knows it.
    @WireName("dev.pando.horde.SupervisorProtocol$RollCall")
    record Ping(Pid asker) implements SupervisorProtocol, Cast {}

    /// Answers `Ping`.
    @WireName("dev.pando.horde.SupervisorProtocol$Here")
    record Pong(Pid server) implements SupervisorProtocol, Cast {}

    /// Time to send the peers what has changed.
    @WireName("dev.pando.horde.SupervisorProtocol$Flush")
    record Flush() implements SupervisorProtocol, Cast {}

    /// Comes every second.
    @WireName("dev.pando.horde.SupervisorProtocol$Tick")
    record Tick() implements SupervisorProtocol, Cast {}

    /// Time to start a child again that has failed, unless its record has changed since.
    @WireName("dev.pando.horde.SupervisorProtocol$Retry")
    record Retry(String id, long version) implements SupervisorProtocol, Cast {}

    /// A process has taken too long to stop, and is killed.
    @WireName("dev.pando.horde.SupervisorProtocol$Overdue")
    record Overdue(Pid pid) implements SupervisorProtocol, Cast {}
}
