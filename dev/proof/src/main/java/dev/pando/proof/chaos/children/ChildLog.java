package dev.pando.proof.chaos.children;

import dev.pando.core.Exit;
import dev.pando.core.ExitReason;
import dev.pando.core.Pid;
import dev.pando.core.Self;
import dev.pando.core.Token;
import dev.pando.horde.DistributedSupervisor;
import dev.pando.proof.chaos.testbed.InjectedBug;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/// The starts and ends of all children on a node in a namespace, as their processes report them.
public final class ChildLog {

    /// How long a conflict's loser stays alive, to detect a second exit signal.
    private static final Duration DUPLICATE_EXIT_WINDOW = Duration.ofSeconds(1);
    private static final int BUG_EVERY = 10;

    private final InjectedBug bug;
    private final Map<Pid, ChildProcess> lives = new ConcurrentHashMap<>();
    private final List<String> faults = new ArrayList<>();
    private final AtomicInteger opportunities = new AtomicInteger();
    private final AtomicInteger turn = new AtomicInteger();

    public ChildLog(InjectedBug bug) {
        this.bug = bug;
    }

    private synchronized void fault(String what) {
        faults.add(what);
    }

    synchronized List<String> faults() {
        return List.copyOf(faults);
    }

    Collection<ChildProcess> lives() {
        return lives.values();
    }

    /// Forgets some processes, and all recorded violations.
    synchronized void forget(Collection<Pid> some) {
        lives.keySet().removeAll(some);
        faults.clear();
    }

    ChildProcess born(String id, Pid pid, Token token) {
        ChildProcess life = new ChildProcess(id, pid, token);
        lives.put(pid, life);
        return life;
    }

    /// Changes when children have to reset their state, which only an injected bug causes.
    int turn() {
        return turn.get();
    }

    /// Whether children merge the states of copies. Only an injected bug prevents it.
    boolean merges() {
        return bug != InjectedBug.FORGET_COPIES;
    }

    /// A node has come back.
    void nodeUp() {
        if (bug == InjectedBug.RESET_STATE) {
            turn.incrementAndGet();
        }
    }

    /// Writes an end down, on the process that ends.
    void ended(ChildProcess life, ExitReason reason) {
        told(life, reason);
        if (reason instanceof ExitReason.NameConflict) {
            if (bug == InjectedBug.TELL_TWICE) {
                Self.exit(life.pid, reason);
            }
            Optional<Exit> again = Self.receive(Exit.class, DUPLICATE_EXIT_WINDOW);
            while (again.isPresent()) {
                told(life, again.get().reason());
                again = Self.receive(Exit.class, DUPLICATE_EXIT_WINDOW);
            }
        }
        life.over();
    }

    private void told(ChildProcess life, ExitReason reason) {
        switch (reason) {
            case ExitReason.NameConflict conflict
            when life.id.equals(conflict.key().value()) -> {
                life.lostTo(conflict.winner());
                goOn(InjectedBug.KEEP_LOSER, life);
            }
            case ExitReason.Shutdown _ -> {
                life.stopped();
                goOn(InjectedBug.OUTLIVE_END, life);
            }
            // It goes on elsewhere, as a process that its new node writes down.
            case ExitReason.Moved _ -> lives.remove(life.pid);
            case ExitReason.Other _ when DistributedSupervisor.isMove(reason) -> life.stopped();
            default -> fault(life.pid + ", child " + life.id + ", was told " + reason);
        }
    }

    /// The injected bug: another process, unknown to any supervisor, takes the child's place.
    private void goOn(InjectedBug what, ChildProcess life) {
        if (bug == what && opportunities.getAndIncrement() % BUG_EVERY == 0) {
            Self.spawn(() -> {
                born(life.id, Self.pid(), life.token());
                Self.receive(Exit.class);
            });
        }
    }
}
