package dev.pando.entities.internal;

import dev.pando.Action;
import dev.pando.core.Cast;
import dev.pando.core.Down;
import dev.pando.core.Exit;
import dev.pando.core.ExitException;
import dev.pando.core.ExitReason;
import dev.pando.core.GenServer;
import dev.pando.core.Monitored;
import dev.pando.core.Notice;
import dev.pando.core.Pid;
import dev.pando.core.Self;
import dev.pando.core.Signal;
import dev.pando.core.Step;
import dev.pando.sql.internal.entities.Item;
import dev.pando.sql.internal.entities.Key;
import dev.pando.sql.internal.entities.Operation;
import dev.pando.sql.internal.entities.Settlement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;

/// Runs the actions of a node's entities, each in a process of its own.
///
/// A turn *claims* an action by postponing it briefly, and then starts it here. While the action runs, later turns
/// renew the claim, and their starts are ignored. So another node repeats it soon after a crash, and nobody repeats
/// it otherwise.
record ActionRunner(Home home) implements GenServer<ActionRunner.Start, ActionRunner.State> {

    private static final Duration CLAIM = Duration.ofSeconds(5);
    private static final Duration ACTION_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration SETTLE_INTERVAL = Duration.ofMillis(500);

    /// A turn may have loaded an action just before it ended, and start it later.
    private static final Duration ENDED_RETENTION = Duration.ofMinutes(1);

    /// Below the shutdown timeout of a child.
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(4);

    private static final int RUNNING_MAX = 256;

    /// Further actions wait in the database until their claims end.
    private static final int WAITING_MAX = 10_000;

    private static final int WAITING_BYTES_MAX = 16 << 20;

    record Start(Key entity, Item item) implements Cast {}

    /// As a message, it ends the retention of an attempt.
    private record Attempt(long number, int failedBefore) implements Notice {
        Attempt(Item item) {
            this(item.number(), item.attempts());
        }
    }

    static final class State {
        private final Set<Attempt> known = new HashSet<>();
        private final Map<Pid, Attempt> running = new HashMap<>();
        private final ArrayDeque<Start> waiting = new ArrayDeque<>();
        private long waitingBytes;
    }

    static Settlement claim(Item item, Instant now) {
        return new Settlement.Postponed(item.number(), item.attempts(), now.plus(CLAIM));
    }

    static void start(Home home, Key entity, Item item) {
        Self.cast(home.actionRunner(), new Start(entity, item));
    }

    @Override
    public State init() {
        Self.trapExits(true);
        return new State();
    }

    @Override
    public Step<State> handle(Start start, State state) {
        boolean hasRoom = state.waiting.size() < WAITING_MAX && state.waitingBytes < WAITING_BYTES_MAX;
        if (hasRoom && state.known.add(new Attempt(start.item()))) {
            state.waiting.add(start);
            state.waitingBytes += start.item().payload().length;
        }
        return startWaiting(state);
    }

    @Override
    public Step<State> handleInfo(Signal signal, State state) {
        if (signal instanceof Exit exit) {
            Attempt ended = state.running.remove(exit.from());
            if (ended != null) {
                var _ = Self.sendAfter(ENDED_RETENTION, ended);
            }
        } else if (signal instanceof Attempt expired) {
            state.known.remove(expired);
        }
        return startWaiting(state);
    }

    private Step<State> startWaiting(State state) {
        while (!state.waiting.isEmpty() && state.running.size() < RUNNING_MAX) {
            Start start = state.waiting.remove();
            state.waitingBytes -= start.item().payload().length;
            state.running.put(Self.spawnLink(() -> runAndSettle(start)), new Attempt(start.item()));
        }
        return Step.noReply(state);
    }

    private void runAndSettle(Start start) {
        Item item = start.item();
        var settle = new Operation.Settle(run(item)
                .<Settlement>map(thrown -> home.failed(start.entity(), item, thrown))
                .orElseGet(() -> new Settlement.Done(item.number())));
        while (Committer.execute(home, settle) instanceof Committer.Failed) {
            Self.sleep(SETTLE_INTERVAL);
        }
    }

    /// @return why the action has failed
    private Optional<Throwable> run(Item item) {
        AtomicReference<Optional<Throwable>> result = new AtomicReference<>();
        Monitored process = Self.spawnMonitor(() -> {
            try {
                ((Action) Payloads.read(home.runtime().node(), item.payload())).run(item.name());
                result.set(Optional.empty());
            } catch (Exception | Error e) {
                result.set(Optional.of(e));
            }
        });
        Optional<Down> down = Self.receive(Down.class, ACTION_TIMEOUT);
        if (down.isEmpty()) {
            Self.exit(process.pid(), ExitReason.killed());
            return Optional.of(new TimeoutException("it took over " + ACTION_TIMEOUT.toSeconds() + " s"));
        }
        Optional<Throwable> outcome = result.get();
        return outcome != null
                ? outcome
                : Optional.of(new ExitException(down.get().reason()));
    }

    /// Gives the running actions time to finish, so that a graceful shutdown rarely repeats one.
    @Override
    public void terminate(ExitReason reason, State state) {
        long deadline = home.nanos() + STOP_TIMEOUT.toNanos();
        while (!state.running.isEmpty() && home.nanos() - deadline < 0) {
            Self.receive(Exit.class, Duration.ofNanos(Math.max(deadline - home.nanos(), 0)))
                    .ifPresent(exit -> state.running.remove(exit.from()));
        }
    }
}
