package dev.pando.entities.internal;

import dev.pando.core.Exit;
import dev.pando.core.ExitReason;
import dev.pando.core.GenServer;
import dev.pando.core.Notice;
import dev.pando.core.Self;
import dev.pando.core.Signal;
import dev.pando.core.Step;
import dev.pando.entities.internal.ShardProtocol.Invoke;
import dev.pando.entities.internal.ShardProtocol.Wake;

/// The process of one shard: a child of the distributed supervisor. It never blocks, and hands over no state.
///
/// @param region of its [Home]
record Shard(String region, int number) implements GenServer<ShardProtocol, ShardState> {

    /// The database says that this node no longer holds the shard.
    record Lost() implements Notice {}

    /// Asks the shard to passivate its idle entities.
    record Sweep() implements Notice {}

    @Override
    public ShardState init() {
        Self.trapExits(true);
        return new ShardState(Self.resource(EntityRuntime.class).home(region).orElseThrow(), number);
    }

    @Override
    public Step<ShardState> handle(ShardProtocol message, ShardState shard) {
        switch (message) {
            case Invoke invoke -> shard.invoke(invoke, Self.from(invoke));
            case Wake wake -> shard.wake(wake.key());
        }
        return Step.noReply(shard);
    }

    @Override
    public Step<ShardState> handleInfo(Signal signal, ShardState shard) {
        switch (signal) {
            case Exit exit -> shard.turnEnded(exit);
            case Committer.Outcome outcome -> shard.acquisitionEnded(outcome);
            case Lost _ -> shard.lost();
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
