package dev.pando.horde.internal.supervisor;

import dev.pando.core.Down;
import dev.pando.core.ExitReason;
import dev.pando.core.From;
import dev.pando.core.Inheritance;
import dev.pando.core.Node;
import dev.pando.core.Pid;
import dev.pando.core.Ref;
import dev.pando.core.Self;
import dev.pando.core.Token;
import dev.pando.core.wire.Payload;
import dev.pando.horde.ChildState;
import dev.pando.horde.SupervisorOptions;
import dev.pando.horde.internal.GroupedLog;
import dev.pando.horde.internal.supervisor.SupervisorProtocol.Terminated;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/// Starts, restarts and stops the children that this node owns, and tells those who wait for them. Confined to
/// the server's process.
final class LocalChildren {

    /// How long a child backs off at most after a failed start or an external cause, while a caller waits for it.
    private static final Duration DELAY_ON_DEMAND = Duration.ofSeconds(1);

    private final Node node;
    private final SupervisorOptions options;
    private final PausedChildren paused;
    private final ChildNames names;
    private final RecordStore records;
    private final PendingStarts pending;
    private final Merges merges;
    private final Adoptions adoptions;
    private final Moves moves;
    private final IdleChildren idle;
    private final GroupedLog eventLog;
    private final Map<Pid, Payload> processes = new LinkedHashMap<>();
    private final Map<Payload, Local> locals = new LinkedHashMap<>();

    /// What only the owner knows of a child.
    private static final class Local {
        final RestartHistory restarts;
        /// Servers that wait for it to run.
        final Set<Pid> requesters = new LinkedHashSet<>(2);
        /// The requester that had it started.
        Optional<Pid> starter = Optional.empty();
        final List<From<Terminated>> terminators = new ArrayList<>();
        /// What it starts with.
        Optional<Inheritance> inheritance = Optional.empty();
        /// States that are part of the one it starts with, see [Merges].
        List<Ref> merged = List.of();
        /// Whether it has run before, here or on another node.
        boolean hasRun;
        /// The earlier retry that a waiting caller may ask for.
        @Nullable
        EarlyRetry earlyRetry;

        Local(SupervisorOptions options) {
            restarts = new RestartHistory(options);
        }
    }

    /// @param version of the record while the child backs off
    private record EarlyRetry(long version, long nanos) {}

    LocalChildren(
            Node node,
            SupervisorOptions options,
            RecordStore records,
            PendingStarts pending,
            Merges merges,
            Adoptions adoptions,
            Moves moves,
            IdleChildren idle,
            PausedChildren paused,
            ChildNames names,
            GroupedLog eventLog) {
        this.node = node;
        this.options = options;
        this.records = records;
        this.pending = pending;
        this.merges = merges;
        this.adoptions = adoptions;
        this.moves = moves;
        this.idle = idle;
        this.paused = paused;
        this.names = names;
        this.eventLog = eventLog;
    }

    private Local local(Payload key) {
        return locals.computeIfAbsent(key, _ -> new Local(options));
    }

    private @Nullable Local forget(Payload key) {
        adoptions.forget(key);
        paused.forget(key);
        return locals.remove(key);
    }

    private long now() {
        return node.host().clock().nanos();
    }

    // ---- starts

    /// Notes that this node has claimed a child.
    ///
    /// @param hasRun whether it ran on another node before
    void claimed(Payload key, boolean hasRun) {
        local(key).hasRun = hasRun;
    }

    /// Has a server wait for a child that does not run yet.
    void await(Payload key, Pid requester) {
        Local local = local(key);
        local.requesters.add(requester);
        EarlyRetry early = local.earlyRetry;
        if (early != null) {
            local.earlyRetry = null;
            Self.sendAfter(
                    Duration.ofNanos(Math.max(0, early.nanos() - now())),
                    new SupervisorProtocol.Retry((String) key.value(), early.version()));
        }
    }

    /// Starts a child that crashed too often, or refuses the request if the child is still paused.
    void startCrashed(Entry entry, Pid requester) {
        paused.refusal(entry.key()).ifPresentOrElse(reason -> pending.refuse(requester, entry.id(), reason), () -> {
            awaitStart(entry.key(), requester);
            launch(entry.key());
        });
    }

    /// Starts a child that this node has taken over. One that crashed too often starts only on demand, so that it
    /// does not crash its way through the nodes.
    void startTakenOver(Entry orphan) {
        Payload key = orphan.key();
        names.copyOn(orphan.id(), orphan.claim().owner());
        if (orphan.crashed() && local(key).requesters.isEmpty()) {
            paused.awaitDemand(records.get(key).orElseThrow(), Duration.ZERO);
        } else {
            launch(key);
        }
    }

    /// As [#await], for the server that has the child started.
    void awaitStart(Payload key, Pid requester) {
        await(key, requester);
        local(key).starter = Optional.of(requester);
    }

    /// Starts a child that nobody has run before. The requester's node is the first to be told, and so the
    /// second to know the child; a requester of this node needs another one.
    void startNew(Payload key, Pid requester) {
        Entry claimed = records.get(key).orElseThrow();
        Token claim = claimed.claim().token();
        records.whenKnown(claimed, requester.equals(Self.pid()), () -> reveal(key, claim));
        launch(key);
    }

    /// Starts a child that another node has handed over.
    void startAdopted(SupervisorProtocol.Adopt adopt) {
        Payload key = adopt.former().key();
        Local local = local(key);
        local.hasRun = true;
        local.merged = adopt.merged();
        adopt.former().pid().ifPresent(pid -> names.movedFrom(adopt.former().id(), pid));
        launch(key, adopt.inheritance());
    }

    void launch(Payload key, Optional<Inheritance> inheritance) {
        local(key).inheritance = inheritance;
        launch(key);
    }

    void launch(Payload key) {
        Entry entry = records.get(key).orElseThrow();
        try {
            Local local = local(key);
            local.earlyRetry = null;
            paused.forget(key);
            Optional<Inheritance> inheritance = local.inheritance;
            local.inheritance = Optional.empty();
            Pid pid = Self.launch(
                    entry.spec().behaviour(),
                    entry.spec().name(),
                    Optional.of(new Self.Held(entry.id(), entry.claim().token())),
                    inheritance);
            processes.put(pid, key);
            merges.inherited(pid, local.merged);
            local.merged = List.of();
            records.change(entry, ChildState.STARTING, Optional.of(pid));
        } catch (IllegalStateException e) {
            notStarted(entry, ExitReason.Other.of(String.valueOf(e.getMessage())));
        }
    }

    void initialized(Pid pid) {
        Payload key = processes.get(pid);
        if (key == null) {
            return;
        }
        Entry entry = records.get(key).orElseThrow();
        if (entry.state() != ChildState.STARTING) {
            return;
        }
        Local local = local(key);
        local.hasRun = true;
        local.restarts.started(now());
        Entry running = records.change(entry, ChildState.RUNNING, Optional.of(pid));
        adoptions.started(running);
        idle.watch(key, pid);
        answer(running);
        moves.wantIfLeaving(running);
    }

    /// A child goes on that was about to move.
    void resume(Entry entry, Pid pid) {
        answer(records.change(entry, ChildState.RUNNING, Optional.of(pid)));
    }

    /// Another node knows a child that was claimed here.
    private void reveal(Payload key, Token claim) {
        records.get(key)
                .filter(entry -> entry.claim().token().equals(claim) && entry.serves())
                .ifPresent(running -> {
                    records.show(key);
                    answer(running);
                });
    }

    /// Tells servers that wait for a child that it runs, before the news do: those would not say who has
    /// started it.
    private void answer(Entry running) {
        Local local = local(running.key());
        for (Pid requester : List.copyOf(local.requesters)) {
            if (records.mayKnow(requester, running)) {
                local.requesters.remove(requester);
                pending.answer(
                        requester,
                        running,
                        local.starter.filter(requester::equals).isPresent());
            }
        }
        settle(running);
    }

    /// Answers callers that wait for a child, wherever it runs, if it is known to run now; and passes on what
    /// copies of it have left.
    void settle(Entry entry) {
        merges.settle(entry.key());
        if (pending.isOpen(entry.id())) {
            records.running(entry.key()).ifPresent(pid -> pending.answer(entry.id(), pid, false));
        }
    }

    // ---- ends

    Optional<Payload> key(Pid process) {
        return Optional.ofNullable(processes.get(process));
    }

    /// Notes that a process is no child any more.
    private @Nullable Payload release(Pid pid) {
        merges.forget(pid);
        idle.forget(pid);
        return processes.remove(pid);
    }

    /// A process has ended.
    ///
    /// @return whether it was a child
    boolean ended(Pid pid, ExitReason reason) {
        boolean wasIdle = idle.isEnding(pid);
        Payload key = release(pid);
        if (key == null) {
            return false;
        }
        Entry entry = records.get(key).orElseThrow();
        if (!moves.ended(key, reason)) {
            if (wasIdle && !isTerminated(key)) {
                passivated(entry);
            } else {
                ended(entry, reason);
            }
            moves.done(key);
        }
        return true;
    }

    /// A child has ended because it had nothing to do. It starts again when somebody asks for it, and at once if a
    /// state that a copy has left waits for it.
    void passivated(Entry entry) {
        if (merges.isWaiting(entry.key())) {
            launch(entry.key());
        } else {
            Local local = forget(entry.key());
            records.passivate(entry.key());
            if (local != null && !local.requesters.isEmpty()) {
                // The requesters have to know of the end before they ask for a successor.
                records.flush();
                local.requesters.forEach(server -> Self.cast(server, new SupervisorProtocol.AskAgain(entry.id())));
            }
        }
    }

    /// A child has decided to passivate. Requests for it wait for its successor from now on.
    void passivating(Payload key) {
        records.mine(key)
                .filter(entry -> entry.state() == ChildState.RUNNING)
                .ifPresent(entry -> records.change(entry, ChildState.STOPPING, entry.pid()));
    }

    /// Stops a running child and starts it again. That is not counted as a crash.
    void reload(Entry entry) {
        stop(entry, entry.pid().orElseThrow(), StopReasons.RELOAD);
    }

    /// Whether a child stops for a reload or for passivation, and not for good.
    boolean mayRestart(Entry entry) {
        return entry.state() == ChildState.STOPPING && !isTerminated(entry.key());
    }

    private boolean isTerminated(Payload key) {
        return !local(key).terminators.isEmpty();
    }

    private void stop(Entry entry, Pid pid, ExitReason reason) {
        records.change(entry, ChildState.STOPPING, Optional.of(pid));
        Self.exit(pid, reason);
        Self.sendAfter(entry.spec().shutdown(), new SupervisorProtocol.Overdue(pid));
    }

    private void ended(Entry entry, ExitReason reason) {
        Payload key = entry.key();
        switch (entry.state()) {
            case STARTING -> notStarted(entry, reason);
            case STOPPING -> {
                if (isTerminated(key)) {
                    end(key);
                } else {
                    launch(key);
                }
            }
            case RUNNING, HANDING_OVER, PENDING, CRASHED, SUSPENDED, LOST_OWNER -> {
                if (reason instanceof ExitReason.NameConflict conflict) {
                    lostAName(entry, conflict);
                } else if (RestartHistory.isExternal(reason) && !entry.isTemporary()) {
                    retryAfter(local(key).restarts.delayAfterExternalExit(now()), entry, reason);
                } else if (!entry.spec().restart().after(reason)) {
                    // Its work is done and cannot be lost any more.
                    records.waiveAck(entry);
                    end(key);
                } else if (local(key).restarts.failed(now())) {
                    paused.pause(entry, local(key).restarts.pause(now()), reason);
                } else {
                    restart(entry, reason);
                }
            }
        }
    }

    /// The child has lost a name of its own to another process. That is a copy of itself, as a rule, whose
    /// claim this server is about to hear of. If that copy ends, this one is needed.
    private void lostAName(Entry entry, ExitReason.NameConflict conflict) {
        if (entry.isTemporary()) {
            withdraw(entry.key());
        } else {
            names.lostTo(entry.id(), conflict.winner());
            retryAfter(local(entry.key()).restarts.delayAfterLostName(now()), entry, conflict);
        }
    }

    /// A first start that fails is the caller's business; any later one is tried again, since a
    /// record is never forgotten.
    private void notStarted(Entry entry, ExitReason reason) {
        Payload key = entry.key();
        Local local = local(key);
        Optional<Adoptions.Adoption> adoption = adoptions.take(key);
        if (local.hasRun && reason instanceof ExitReason.Normal) {
            // It has nothing to do, and is left alone, as by a `Supervisor`.
            end(key);
            refuse(local, entry, reason);
        } else if (adoption.isPresent()) {
            withdraw(key);
            // Until its node says otherwise it is where it was.
            records.hear(adoption.get().former()).flatMap(Replica.Change::after).ifPresent(this::settle);
            Adoptions.refuse(adoption.get(), reason, true);
        } else if (!local.hasRun) {
            withdraw(key);
            refuse(local, entry, reason);
        } else {
            if (!RestartHistory.isExternal(reason)) {
                // Callers would otherwise time out without learning why. Routers retry this reason.
                String text = "child '" + entry.id() + "' failed to restart on " + node + ": " + reason.describe();
                refuse(local, entry, new ExitReason.Overloaded(text, 0));
            }
            postpone(entry, reason);
        }
    }

    private void refuse(Local local, Entry entry, ExitReason reason) {
        local.requesters.forEach(requester -> pending.refuse(requester, entry.id(), reason));
    }

    private void postpone(Entry entry, ExitReason reason) {
        retryAfter(local(entry.key()).restarts.delayAfterFailedStart(), entry, reason);
    }

    /// Starts a child again without counting a crash. The cause may be gone long before the delay is over, so a
    /// waiting caller shortens the delay.
    private void retryAfter(Duration delay, Entry entry, ExitReason reason) {
        if (delay.isZero()) {
            launch(entry.key());
            return;
        }
        Local local = local(entry.key());
        Entry waiting = launchLater(entry, delay, reason);
        local.earlyRetry = new EarlyRetry(waiting.version(), now() + DELAY_ON_DEMAND.toNanos());
    }

    private void restart(Entry entry, ExitReason reason) {
        if (options.backOff().isNone()) {
            launch(entry.key());
        } else {
            launchLater(entry, local(entry.key()).restarts.delayAfterCrash(now()), reason);
        }
    }

    /// @return the record while the child waits
    private Entry launchLater(Entry entry, Duration delay, ExitReason reason) {
        Entry waiting = records.change(entry, ChildState.PENDING, Optional.empty());
        long jitter = node.host().entropy().random().nextLong(delay.toNanos() / 4 + 1);
        // Its name is held by a copy of it: one of the two is about to end.
        eventLog.add(
                reason instanceof ExitReason.NameConflict ? Level.DEBUG : Level.WARN,
                "tries again in a moment to start",
                entry.id(),
                reason.describe());
        Self.sendAfter(delay.plusNanos(jitter), new SupervisorProtocol.Retry(entry.id(), waiting.version()));
        moves.wantIfLeaving(waiting);
        return waiting;
    }

    void retry(String id, long version) {
        records.mine(new Payload(id))
                .filter(entry -> entry.version() == version)
                .ifPresent(entry -> launch(entry.key()));
    }

    // ---- children that end for good, or go on elsewhere

    /// Stops a child of this node, or one that nobody owns, for good.
    void terminate(Entry entry, From<Terminated> from) {
        local(entry.key()).terminators.add(from);
        Optional<Pid> pid = entry.pid();
        if (pid.isPresent()) {
            stop(entry, pid.get(), ExitReason.shutdown());
        } else {
            end(entry.key());
        }
    }

    /// Ends a child for all nodes.
    void end(Payload key) {
        answerTerminators(records.end(key));
    }

    /// Gives up a claim that came to nothing; another node may well run the child.
    private void withdraw(Payload key) {
        answerTerminators(records.withdraw(key));
    }

    private void answerTerminators(Tombstone end) {
        Local local = forget(end.key());
        if (local != null && !local.terminators.isEmpty()) {
            // Otherwise the loss of this node could undo what the caller has been told.
            records.whenKnown(end, () -> local.terminators.forEach(from -> from.reply(Terminated.DONE)));
        }
    }

    /// Another node has ended a child of this one.
    void endedElsewhere(Entry mine) {
        Local local = forget(mine.key());
        if (local != null) {
            local.terminators.forEach(from -> from.reply(Terminated.DONE));
        }
        mine.pid().ifPresent(pid -> {
            release(pid);
            names.predecessor(mine.id(), pid);
            ConflictLosers.end(pid, ExitReason.shutdown(), mine.spec().shutdown());
        });
    }

    /// Another node's claim of a child has won.
    void lost(Entry mine) {
        // Its state is still with the node that has handed it over.
        adoptions
                .take(mine.key())
                .ifPresent(adoption -> Adoptions.refuse(
                        adoption, ExitReason.Other.of(node.name() + " has heard of another copy"), false));
        Local local = forget(mine.key());
        if (local != null) {
            local.terminators.forEach(from -> from.reply(Terminated.ELSEWHERE));
        }
        mine.pid().ifPresent(this::release);
    }

    /// Another node has taken a child over.
    ///
    /// @return the servers that wait for it to run
    Set<Pid> moved(Entry mine) {
        mine.pid().ifPresent(pid -> {
            release(pid);
            Self.unlink(pid);
        });
        Local local = forget(mine.key());
        return local == null ? Set.of() : local.requesters;
    }

    // ---- all at once

    /// Stops a child, since this node sees too few voters. Its record stays. That is not counted as a failure.
    void suspend(Entry entry, QuorumGuard guard) {
        Duration shutdown = entry.spec().shutdown();
        if (entry.state() == ChildState.CRASHED) {
            return;
        }
        if (entry.state() == ChildState.STOPPING && isTerminated(entry.key())) {
            entry.pid().ifPresent(pid -> guard.hurry(pid, shutdown));
            return;
        }
        entry.pid().ifPresent(pid -> {
            release(pid);
            names.predecessor(entry.id(), pid);
            guard.stop(pid, shutdown);
        });
        if (entry.state() == ChildState.STARTING && !local(entry.key()).hasRun) {
            notStarted(entry, guard.refusal());
        } else {
            records.change(entry, ChildState.SUSPENDED, Optional.empty());
        }
    }

    /// Stops the processes of all children at once. Kills those that take longer than they may.
    void stopProcesses() {
        Map<Ref, Pid> stopping = new LinkedHashMap<>();
        Duration longest = Duration.ZERO;
        for (Map.Entry<Pid, Payload> running : processes.entrySet()) {
            Duration shutdown =
                    records.get(running.getValue()).orElseThrow().spec().shutdown();
            longest = shutdown.compareTo(longest) > 0 ? shutdown : longest;
            stopping.put(Self.monitor(running.getKey()), running.getKey());
            Self.unlink(running.getKey());
            Self.exit(running.getKey(), ExitReason.shutdown());
        }
        long deadline = now() + Math.min(longest.toNanos(), Node.FOREVER.toNanos());
        while (!stopping.isEmpty()) {
            Duration left = Duration.ofNanos(Math.max(0, deadline - now()));
            Optional<Down> down = Self.receive(Down.class, one -> stopping.containsKey(one.ref()), left);
            if (down.isEmpty()) {
                stopping.values().forEach(pid -> Self.exit(pid, ExitReason.killed()));
                return;
            }
            stopping.remove(down.get().ref());
        }
    }
}
