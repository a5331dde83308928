package dev.pando.proof.simulate;

import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import dev.pando.core.Self;
import dev.pando.testkit.SimulatedNodes;
import dev.pando.testkit.Simulation;
import dev.pando.testkit.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/// Faults that are hard on sessions, beside those that all suites have.
record SessionFaults(SimulatedNodes<?> nodes, Trial trial) {

    private static final int BLINK_MAX_MILLIS = 2_000;
    private static final int STALL_MAX_MILLIS = 2_000;
    private static final int LOSS_MAX_MILLIS = 300;
    private static final int REFUSED_MAX = 3;
    /// As much as may wait for a node, and a little more.
    private static final int LOAD_BYTES = 4 << 20;

    private static final Duration LEAVE_LOSS_TIME = Duration.ofMillis(100);

    private enum Kind {
        STALL,
        LOSE,
        REFUSE
    }

    /// Two nodes.
    private record Pair(String from, String to) {
        static Pair of(List<String> names, RandomGenerator random) {
            int number = random.nextInt(names.size());
            int other = number + 1 + random.nextInt(names.size() - 1);
            return new Pair(names.get(number), names.get(other % names.size()));
        }

        NodeName other() {
            return NodeName.of(to);
        }
    }

    private Simulation simulation() {
        return nodes.simulation();
    }

    /// Makes nodes briefly suspect peers that do not suspect them, while many messages are in flight.
    void blink() {
        RandomGenerator random = simulation().random("blinks");
        for (int i = 0; i < trial.faults(); i++) {
            Pair pair = Pair.of(nodes.names(), random);
            Duration way = Duration.ofMillis(random.nextInt(BLINK_MAX_MILLIS));
            Duration time = Duration.ofMillis(random.nextInt(BLINK_MAX_MILLIS));
            later(random, () -> {
                simulation().slow(pair.to(), pair.from(), way);
                simulation().suspect(pair.from(), pair.to(), time);
            });
        }
    }

    /// Has engines throw, lose frames and take none for a while. In about every other run so much is sent
    /// meanwhile that senders have to wait.
    ///
    /// @param loaders where those are put that send so much
    void fail(List<Pid> loaders) {
        RandomGenerator random = simulation().random("engines");
        int fills = random.nextInt(2 * trial.faults() + 1);
        for (int i = 0; i < trial.faults(); i++) {
            Pair pair = Pair.of(nodes.names(), random);
            Duration loss = Duration.ofMillis(1 + random.nextInt(LOSS_MAX_MILLIS));
            Duration stall = Duration.ofMillis(1 + random.nextInt(STALL_MAX_MILLIS));
            int refused = 1 + random.nextInt(REFUSED_MAX);
            boolean lost = random.nextBoolean();
            Kind kind = Kind.values()[random.nextInt(Kind.values().length)];
            if (i == fills) {
                later(random, () -> fill(pair, stall, lost, loaders));
            } else {
                later(random, () -> {
                    switch (kind) {
                        case STALL -> simulation().stall(pair.from(), pair.to(), stall);
                        case LOSE -> simulation().lose(pair.from(), pair.to(), loss);
                        case REFUSE -> simulation().refuse(pair.from(), pair.to(), refused);
                    }
                });
            }
        }
    }

    private void later(RandomGenerator random, Runnable fault) {
        simulation().after(Duration.ofNanos(random.nextLong(trial.window().toNanos())), fault);
    }

    /// Applies back-pressure to all senders to a node, until it accepts messages again or is lost.
    private void fill(Pair pair, Duration stall, boolean lost, List<Pid> loaders) {
        simulation().stall(pair.from(), pair.to(), stall);
        if (!simulation().isDown(pair.from())) {
            loaders.add(nodes.member(pair.from()).node().spawn(() -> {
                // The engine holds up the first; then there is room for the other, and for nothing else.
                Self.cast(Talker.NAME.on(pair.other()), new Talker.Load(new byte[0]));
                Self.cast(Talker.NAME.on(pair.other()), new Talker.Load(new byte[LOAD_BYTES]));
            }));
        }
        if (lost) {
            Duration half = stall.dividedBy(2);
            simulation().after(half, () -> simulation().suspect(pair.from(), pair.to(), half));
        }
    }

    /// Disconnects one node from another, whose notification may be lost.
    void part() {
        RandomGenerator random = simulation().random("partings");
        Pair pair = Pair.of(nodes.names(), random);
        if (random.nextBoolean()) {
            simulation().lose(pair.from(), pair.to(), LEAVE_LOSS_TIME);
        }
        TestCluster.Member<?> parts = nodes.member(pair.from());
        nodes.run(parts.node(), () -> parts.cluster().disconnect(pair.other()));
    }

    /// Sends one last message, on which the engine throws. No later message could reveal the gap.
    void refuseLastWord() {
        Pair pair = Pair.of(nodes.names(), simulation().random("last words"));
        simulation().refuse(pair.from(), pair.to(), 1);
        nodes.member(pair.from()).node().cast(Talker.NAME, new Talker.Tell(pair.other()));
    }
}
