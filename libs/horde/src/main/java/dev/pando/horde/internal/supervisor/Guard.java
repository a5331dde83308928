package dev.pando.horde.internal.supervisor;

import dev.pando.core.ExitReason;
import dev.pando.core.From;
import dev.pando.core.Pid;
import java.util.Optional;
import java.util.function.Consumer;

/// Decides whether this node may run children and take over those of other nodes. The default methods describe a
/// supervisor without a quorum, which always may. [QuorumGuard] overrides and documents them.
interface Guard {

    Guard NONE = new Guard() {};

    default boolean requiresQuorum() {
        return false;
    }

    default boolean isVoter() {
        return false;
    }

    default boolean seesMajority() {
        return true;
    }

    default Optional<ExitReason> refusal() {
        return Optional.empty();
    }

    default boolean mayTakeOver(Entry orphan) {
        return true;
    }

    default boolean isApproved(PendingTakeOvers.TakeOver takeOver) {
        return true;
    }

    default void await(From<Boolean> from, long budgetNanos) {
        from.reply(true);
    }

    default void check(Consumer<QuorumGuard> onLost, Consumer<QuorumGuard> onReached) {}

    default boolean isCheckOverdue() {
        return false;
    }

    default void tick() {}

    default void met(Pid server) {}

    default void here(Pid server) {}

    default void lost(Pid server) {}

    default void ended(Pid server) {}

    default void hear(SupervisorProtocol.ReportFailures missing) {}

    default void answer(Pid asker) {}

    default void stopped(Pid pid) {}
}
