package dev.pando.donations;

import dev.pando.core.Call;
import dev.pando.core.Cast;
import dev.pando.core.Down;
import dev.pando.core.ExitException;
import dev.pando.core.ExitReason;
import dev.pando.core.GenServer;
import dev.pando.core.Name;
import dev.pando.core.Node;
import dev.pando.core.NodeName;
import dev.pando.core.Self;
import dev.pando.core.Signal;
import dev.pando.core.Step;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Starts workers again whose names are free: because they have failed, their node was lost, or it has
/// lost its lease. A registry names processes and starts none; this is the application's part.
///
/// A donation that a worker was wanted for is to have one. Each node sees to all that it knows of, on
/// itself, and the registry decides when two start the same worker. Its state is these donations.
record WorkerRestarter(GlobalWorkers workers) implements GenServer<WorkerRestarter.Message, Set<String>> {

    static final Name NAME = new Name("donations.restarter");

    private static final Logger log = LoggerFactory.getLogger(WorkerRestarter.class);
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final int HANDS = 16;

    sealed interface Message {}

    /// A worker is asked for on this node. The registry knows of it only as long as it has its name.
    record Wanted(String donationId) implements Message, Cast {}

    record Look() implements Message, Cast {}

    /// How many donations have no worker, or one on the lost node.
    record Missing(NodeName lost) implements Message, Call<Integer> {}

    @Override
    public Set<String> init() {
        Self.sendAfter(PAUSE, new Look());
        return new LinkedHashSet<>();
    }

    @Override
    public Step<Set<String>> handle(Message message, Set<String> known) {
        return switch (message) {
            case Wanted(String donationId) -> {
                known.add(donationId);
                yield Step.noReply(known);
            }
            case Look _ -> {
                known.addAll(workers.everywhere());
                look(known);
                yield Step.noReply(known);
            }
            case Missing missing -> {
                known.addAll(workers.everywhere());
                long count = known.stream()
                        .filter(id -> isMissing(id, missing.lost()))
                        .count();
                yield Step.reply(missing, (int) count, known);
            }
        };
    }

    private boolean isMissing(String id, NodeName lost) {
        return workers.lookup(id).filter(pid -> !pid.node().equals(lost)).isEmpty();
    }

    private void look(Set<String> known) {
        String here = workers.node().name().toString();
        List<String> gone = known.stream()
                .filter(id -> workers.lookup(id).isEmpty())
                // In another order on each node, so that two seldom start the same one.
                .sorted(Comparator.comparingInt(id -> (id + here).hashCode()))
                .toList();
        if (gone.isEmpty()) {
            Self.sendAfter(PAUSE, new Look());
        } else {
            log.info("{} starts the workers of {} donations again", here, gone.size());
            Self.spawnMonitor(() -> startAll(new ConcurrentLinkedQueue<>(gone)));
        }
    }

    /// All have been started, or could not be.
    @Override
    public Step<Set<String>> handleInfo(Signal signal, Set<String> known) {
        if (signal instanceof Down) {
            Self.sendAfter(PAUSE, new Look());
        }
        return Step.noReply(known);
    }

    private void startAll(Queue<String> gone) {
        for (int i = 0; i < HANDS; i++) {
            Self.spawnMonitor(() -> {
                for (String id = gone.poll(); id != null; id = gone.poll()) {
                    start(id, gone);
                }
            });
        }
        for (int i = 0; i < HANDS; i++) {
            Self.receive(Down.class);
        }
    }

    private void start(String id, Queue<String> others) {
        try {
            workers.startOrGet(id, Node.CALL);
        } catch (ExitException e) {
            log.debug("the worker of {} has to wait: {}", id, e.reason().toString());
            if (e.reason() instanceof ExitReason.NoQuorum) {
                others.clear();
            }
        }
    }
}
