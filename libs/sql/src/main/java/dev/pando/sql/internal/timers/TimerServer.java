package dev.pando.sql.internal.timers;

import dev.pando.core.Cast;
import dev.pando.core.Exit;
import dev.pando.core.ExitReason;
import dev.pando.core.GenServer;
import dev.pando.core.Node;
import dev.pando.core.Notice;
import dev.pando.core.Pid;
import dev.pando.core.Self;
import dev.pando.core.Signal;
import dev.pando.core.StateStore;
import dev.pando.core.StateStoreException;
import dev.pando.core.Step;
import dev.pando.core.TimerStore;
import dev.pando.core.internal.lifecycle.Infrastructure;
import dev.pando.sql.DurableTimers;
import java.time.Duration;

/// The process that runs a [TimerDispatcher]. It sends itself a message for each round, so that it handles the ends of
/// deliveries and a request to stop in between.
public record TimerServer(
        TimerStore store,
        TimerLocation location,
        String application,
        DurableTimers.Receivers receivers,
        TimerRetries retries)
        implements GenServer<Cast, TimerServer.State>, Infrastructure {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private record Poll() implements Notice {}

    private record Locate() implements Notice {}

    private record Round() implements Notice {}

    /// @param registration the process of the [TimerRegistration]
    /// @param roundQueued whether a [Round] is in the mailbox
    record State(TimerDispatcher dispatcher, Pid registration, boolean roundQueued) {}

    @Override
    public State init() {
        Self.trapExits(true);
        Pid registration = TimerRegistration.register(this);
        Self.send(Self.pid(), new Locate());
        Self.send(Self.pid(), new Poll());
        return new State(new TimerDispatcher(Self.node(), store, application, receivers, retries), registration, false);
    }

    @Override
    public Step<State> handle(Cast message, State state) {
        return Step.noReply(state);
    }

    @Override
    public Step<State> handleInfo(Signal signal, State state) {
        TimerDispatcher dispatcher = state.dispatcher();
        boolean roundQueued = state.roundQueued();
        switch (signal) {
            case Poll poll -> {
                dispatcher.poll();
                Self.sendAfter(POLL_INTERVAL, poll);
            }
            case Locate _ -> locate();
            case Round _ -> {
                roundQueued = false;
                dispatcher.runRound();
            }
            case Exit(Pid from, ExitReason reason) -> dispatcher.ended(from, reason);
            default -> {}
        }
        if (!roundQueued && dispatcher.hasWork()) {
            Self.send(Self.pid(), new Round());
            roundQueued = true;
        }
        return Step.noReply(new State(dispatcher, state.registration(), roundQueued));
    }

    /// Compares the databases of timers and states now, so that no handler has to do that during an outage.
    private void locate() {
        Node node = Self.node();
        try {
            if (node.resources().has(StateStore.class)) {
                node.resources().get(StateStore.class).timers().ifPresent(other -> location.isSharedWith(other, node));
            }
        } catch (StateStoreException | IllegalStateException _) {
            // A store is unavailable, or the node has several. The first handler that sets a timer tries again.
        }
    }

    @Override
    public void terminate(ExitReason reason, State state) {
        Self.exit(state.registration(), ExitReason.killed());
        state.dispatcher().stop();
    }
}
