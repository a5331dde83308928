package dev.pando.entities.internal.shard;

import dev.pando.core.Exit;
import dev.pando.core.ExitReason;
import dev.pando.core.GenServer;
import dev.pando.core.Notice;
import dev.pando.core.Self;
import dev.pando.core.Signal;
import dev.pando.core.Step;
import dev.pando.core.wire.WireName;
import dev.pando.entities.internal.base.ShardProtocol;
import dev.pando.entities.internal.base.ShardProtocol.Invoke;
import dev.pando.entities.internal.base.ShardProtocol.Wake;
import dev.pando.entities.internal.commit.Committer;
import dev.pando.entities.internal.turn.BackgroundTurns;
import dev.pando.entities.internal.turn.CarriedMessage;
import dev.pando.entities.internal.turn.OfferedOutcome;

/// The process of one shard: a child of the distributed supervisor. It never blocks, and hands over no state.
///
/// @param region of its shard group
@WireName("dev.pando.entities.internal.Shard")
record Shard(String region, int number) implements GenServer<ShardProtocol, ShardState> {

    /// A request that waits in the shard may have to be given back.
    record Expiry() implements Notice {}

    /// Asks the shard to passivate its idle entities.
    record Sweep() implements Notice {}

    @Override
    public ShardState init() {
        Self.trapExits(true);
        return new ShardState(Self.resource(ShardGroups.class).of(region).orElseThrow(), number);
    }

    @Override
    public Step<ShardState> handle(ShardProtocol message, ShardState shard) {
        switch (message) {
            case Invoke invoke -> shard.invoke(invoke, Self.from(invoke));
            case Wake wake -> shard.wake(wake.key(), null);
        }
        return Step.noReply(shard);
    }

    @Override
    public Step<ShardState> handleInfo(Signal signal, ShardState shard) {
        switch (signal) {
            case Exit exit -> shard.turnEnded(exit);
            case Committer.Outcome outcome -> shard.acquisitionEnded(outcome);
            case Committer.ShardLost _ -> shard.lost();
            case CarriedMessage carried -> shard.wake(carried.receiver(), carried);
            case OfferedOutcome outcome -> shard.offer(outcome);
            case BackgroundTurns.Ticket ticket -> shard.admitted(ticket);
            case HeldReads.Timeout timeout -> shard.release(timeout);
            case Expiry _ -> shard.expire();
            case Sweep _ -> shard.sweep();
            default -> {}
        }
        return Step.noReply(shard);
    }

    @Override
    public void terminate(ExitReason reason, ShardState shard) {
        shard.stop();
    }
}
