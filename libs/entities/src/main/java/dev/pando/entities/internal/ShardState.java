package dev.pando.entities.internal;

import static java.util.Objects.requireNonNull;

import dev.pando.core.Exit;
import dev.pando.core.ExitReason;
import dev.pando.core.From;
import dev.pando.core.Node;
import dev.pando.core.Pid;
import dev.pando.core.Self;
import dev.pando.entities.internal.Activation.Queued;
import dev.pando.entities.internal.ShardProtocol.Answer;
import dev.pando.entities.internal.ShardProtocol.Invoke;
import dev.pando.entities.internal.ShardProtocol.Unavailable;
import dev.pando.sql.internal.entities.Key;
import dev.pando.sql.internal.entities.Operation;
import dev.pando.sql.internal.entities.Result;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Schedules the turns of one shard's entities: one at a time for each entity, and only under a fencing token.
///
/// The supervisor has only proposed this node. The shard asks the database for a token when it has work and no token,
/// and answers "unavailable" if it gets none.
final class ShardState {

    private static final Logger log = LoggerFactory.getLogger(ShardState.class);

    private static final int QUEUE_MAX = 100_000;

    /// Below the shutdown timeout of a child.
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(4);

    private final EntityRuntime runtime;
    private final Home home;
    private final int number;
    private final ActivationTable table;
    private final Map<Pid, FencedTurn> turns = new LinkedHashMap<>();

    /// The entities that have work, and wait for a token.
    private final Set<Activation> parked = new LinkedHashSet<>();

    private Result.@Nullable Acquired hold;
    private long lastToken;
    private boolean acquiring;

    ShardState(Home home, int number) {
        this.runtime = home.runtime();
        this.home = home;
        this.number = number;
        this.table = new ActivationTable(runtime);
        Node node = Self.node();
        // Unlike terminate, this also runs after a kill.
        var _ = node.grant(Self.pid(), table, node.nextToken(), table::release);
    }

    void invoke(Invoke invoke, From<Answer> from) {
        Kind kind = runtime.kinds().named(invoke.key().kind());
        if (kind == null) {
            from.reply(new Unavailable(
                    "its node " + Self.node().name() + " does not know this kind. Add it to Pando.start on every node",
                    false));
            return;
        }
        Activation activation = table.checkOut(kind, invoke.key());
        if (activation.queued() >= QUEUE_MAX) {
            from.reply(new Unavailable(QUEUE_MAX + " requests wait for it", false));
            return;
        }
        activation.add(new Queued(invoke, from, runtime.nanos() + invoke.timeoutNanos()));
        schedule(activation);
    }

    void wake(Key key) {
        Kind kind = runtime.kinds().named(key.kind());
        if (kind != null) {
            Activation activation = table.checkOut(kind, key);
            activation.woken = true;
            schedule(activation);
        }
    }

    private void schedule(Activation activation) {
        if (activation.running) {
            return;
        }
        if (!activation.hasWork()) {
            table.checkIn(activation);
        } else if (hold == null) {
            parked.add(activation);
            acquire();
        } else {
            FencedTurn turn = switch (activation.key.kind()) {
                case OutboxTurn.KIND -> new OutboxTurn(home, activation, hold);
                case InletTurn.KIND -> new InletTurn(home, activation, hold, activation.takeRequests());
                default -> new Turn(home, activation, hold, activation.takeRequests(), activation.woken);
            };
            activation.woken = false;
            activation.running = true;
            turns.put(Self.spawnLink(turn), turn);
        }
    }

    private void acquire() {
        if (!acquiring) {
            acquiring = true;
            Committer.submit(home, new Operation.Acquire(number));
        }
    }

    void acquisitionEnded(Committer.Outcome outcome) {
        acquiring = false;
        List<Activation> waiting = new ArrayList<>(parked);
        parked.clear();
        switch (outcome) {
            case Committer.Succeeded(Result.Acquired acquired) -> {
                if (acquired.since() > lastToken) {
                    table.dropInactive();
                }
                hold = acquired;
                lastToken = acquired.token();
            }
            case Committer.Succeeded(Result.Refused(String holder)) ->
                refuse(waiting, "the node " + holder + " holds its shard, and is unreachable or handing it over");
            case Committer.Succeeded(Result other) -> throw new IllegalStateException("an acquisition gave " + other);
            case Committer.Failed failed -> refuse(waiting, failed.cause());
        }
        waiting.forEach(this::schedule);
    }

    void turnEnded(Exit exit) {
        FencedTurn turn = turns.remove(exit.from());
        if (turn != null) {
            finish(turn, exit.reason());
            schedule(turn.activation());
        }
    }

    private void finish(FencedTurn turn, ExitReason reason) {
        Activation activation = turn.activation();
        activation.running = false;
        activation.woken |= turn.hasLeftItems();
        FencedTurn.Aborted aborted = turn.aborted();
        if (aborted == null && !turn.isComplete()) {
            log.warn("the process of {} has ended in a request: {}", activation.key, reason);
            aborted = new FencedTurn.Aborted("its process has ended (" + reason + ")", true, true);
        }
        if (aborted != null) {
            var unavailable = new Unavailable(aborted.cause, aborted.inDoubt);
            turn.unanswered().forEach(request -> request.from().reply(unavailable));
            // One-way requests must not overtake those that have just failed.
            refuse(List.of(activation), aborted.cause);
            if (aborted.needsNewToken && turn.token() == lastToken) {
                hold = null;
            }
        }
    }

    private static void refuse(List<Activation> activations, String cause) {
        for (Activation activation : activations) {
            activation.woken = false;
            while (activation.queued() > 0) {
                activation.takeRequests().forEach(request -> request.from().reply(new Unavailable(cause, false)));
            }
        }
    }

    void lost() {
        hold = null;
    }

    void sweep() {
        table.passivate();
        turns.values().forEach(FencedTurn::reportIfStuck);
    }

    /// Lets the running turns commit and answer. All other requests go back to their callers.
    void stop() {
        String cause = "its shard is moving";
        refuse(List.copyOf(parked), cause);
        turns.values().forEach(turn -> refuse(List.of(turn.activation()), cause));
        // An outbox may be waiting for a region that is unreachable, and its successor repeats the attempt.
        for (Pid pid : List.copyOf(turns.keySet())) {
            if (turns.get(pid) instanceof OutboxTurn) {
                turns.remove(pid);
                Self.exit(pid, ExitReason.killed());
            }
        }
        long deadline = runtime.nanos() + STOP_TIMEOUT.toNanos();
        while (!turns.isEmpty()) {
            Duration left = Duration.ofNanos(Math.max(deadline - runtime.nanos(), 0));
            Exit exit = Self.receive(Exit.class, found -> turns.containsKey(found.from()), left)
                    .orElse(null);
            if (exit == null) {
                turns.keySet().forEach(pid -> Self.exit(pid, ExitReason.killed()));
                return;
            }
            finish(requireNonNull(turns.remove(exit.from())), exit.reason());
        }
    }
}
