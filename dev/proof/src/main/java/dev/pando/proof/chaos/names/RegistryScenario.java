package dev.pando.proof.chaos.names;

import dev.pando.proof.chaos.names.NamesReport.Cycle;
import dev.pando.proof.chaos.network.NetworkChecks;
import dev.pando.proof.chaos.testbed.AgreedCycle;
import dev.pando.proof.chaos.testbed.Agreement;
import dev.pando.proof.chaos.testbed.Fault;
import dev.pando.proof.chaos.testbed.History;
import dev.pando.proof.chaos.testbed.History.Event;
import dev.pando.proof.chaos.testbed.InjectedBug;
import dev.pando.proof.chaos.testbed.Member;
import dev.pando.proof.chaos.testbed.NamesSnapshot;
import dev.pando.proof.chaos.testbed.NodeSettings;
import dev.pando.proof.chaos.testbed.Plan;
import dev.pando.proof.chaos.testbed.PlannedFault;
import dev.pando.proof.chaos.testbed.Testbed;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Carries a plan out with nodes that hold names of one registry, and looks after each fault whether all find the
/// same, and what they should.
///
/// Nobody claims a name any more from just before the end of a fault, so that there is a moment from which on all
/// agree. In every fourth cycle they go on until after all nodes have met again; that moment says nothing then.
final class RegistryScenario implements AutoCloseable {

    private static final long FILL = Testbed.seconds(30);
    private static final long AGREE = Testbed.seconds(60);
    /// With a fault that is built in they never do.
    private static final long AGREE_PLANTED = Testbed.seconds(10);
    /// How long the others go on without a node that was killed.
    private static final long WITHOUT = Testbed.seconds(3);

    private final Plan plan;
    private final InjectedBug plant;
    private final long agree;
    private final int names;
    private final Testbed testbed;
    private final History history;

    /// What the last look found in the nodes' logs, and counted, by the nodes and their starts.
    private Map<String, List<String>> known = Map.of();
    private Map<String, Counts> counted = Map.of();

    private record Counts(long granted, long conflicts) {
        Counts plus(Counts other) {
            return new Counts(granted + other.granted, conflicts + other.conflicts);
        }

        Counts minus(Counts other) {
            return new Counts(granted - other.granted, conflicts - other.conflicts);
        }
    }

    private record Found(Optional<Agreement> agreement, Map<String, NamesSnapshot> nodes) {
        List<String> now() {
            List<String> faults = new ArrayList<>();
            if (agreement.isEmpty()) {
                faults.add("not all nodes find what is held in time");
            }
            faults.addAll(NamesChecks.now(nodes));
            return faults;
        }
    }

    /// A run that has not begun.
    ///
    /// @param stop how long a process is stopped
    RegistryScenario(
            Plan plan,
            InjectedBug plant,
            int nodes,
            int names,
            Duration stop,
            String logLevel,
            Consumer<String> progress) {
        this.plan = plan;
        this.plant = plant;
        this.agree = plant == InjectedBug.NONE ? AGREE : AGREE_PLANTED;
        this.names = names;
        this.testbed = new Testbed(
                new Testbed.Setting(nodes, NodeSettings.Work.NAMES, names, plant, stop, logLevel, progress));
        this.history = testbed.history();
    }

    /// Carries it out.
    ///
    /// @throws IllegalStateException when the nodes do not find each other, or do not come to hold names, to begin
    ///     with
    NamesReport run() throws IOException, InterruptedException {
        long begun = System.nanoTime();
        List<Cycle> cycles = testbed.play(plan, this::cycle, Cycle::failed);
        double took = (System.nanoTime() - begun) / (Testbed.MILLI * 1_000);
        return NamesReport.of(plan.seed(), plant, names, cycles, testbed.leftOut(), took);
    }

    private Cycle cycle(PlannedFault cycle) throws IOException, InterruptedException {
        boolean busy = AgreedCycle.isBusy(cycle);
        fill();
        history.forgetSamples();
        int from = history.size();
        Testbed.Span span = testbed.disturb(cycle, new Testbed.Attendant() {
            @Override
            public void ending(PlannedFault of) throws InterruptedException {
                if (of.fault() == Fault.KILL) {
                    testbed.pass(WITHOUT);
                }
                if (!busy) {
                    rest();
                }
            }
        });
        if (busy) {
            testbed.passTogether(span);
            rest();
        }
        Testbed.Looked<Found> looked = testbed.lookWhenQuiet(cycle, span.healed(), this::look);
        List<Event> events = history.since(from);
        List<String> faults = new ArrayList<>(looked.faults());
        looked.found().ifPresent(found -> {
            faults.addAll(found.now());
            faults.addAll(newlyLogged(found.nodes()));
        });
        faults.addAll(history.newFaults());
        Counts counts = looked.found().map(found -> newlyCounted(found.nodes())).orElse(new Counts(0, 0));
        return new Cycle(
                cycle.number(),
                cycle.fault().id(),
                cycle.what(),
                cycle.nodes(),
                looked.found().map(found -> held(found.nodes())).orElse(0),
                counts.granted(),
                counts.conflicts(),
                busy,
                AgreedCycle.Took.of(
                        span.healed(),
                        events,
                        busy,
                        looked.found().isPresent(),
                        looked.found().flatMap(Found::agreement)),
                faults.size(),
                AgreedCycle.few(faults));
    }

    /// Has all nodes claim names until there are about as many as there are to be.
    private void fill() throws InterruptedException {
        Collection<Member> all = testbed.members().values();
        long until = System.nanoTime() + FILL;
        while (fewest(all) * 10 < names * 9) {
            if (System.nanoTime() - until > 0) {
                throw new IllegalStateException("the nodes do not come to hold " + names + " names");
            }
            testbed.pass(Testbed.seconds(1) / 4);
        }
    }

    /// Has all claim names, and asks how many that node finds that finds the fewest.
    private int fewest(Collection<Member> all) {
        int fewest = names;
        for (Member member : all) {
            fewest = Math.min(fewest, member.work(names / all.size()));
        }
        return fewest;
    }

    private void rest() {
        testbed.members().values().forEach(Member::rest);
    }

    /// Waits until all agree, or a node notices something, and asks each.
    private Found look() throws InterruptedException {
        testbed.awaitAgreement(agree);
        Map<String, NamesSnapshot> nodes = new TreeMap<>();
        testbed.members().forEach((name, member) -> nodes.put(name, member.names()));
        return new Found(testbed.agreement(), nodes);
    }

    // ---- what came of it

    private static String start(String name, NamesSnapshot snapshot) {
        return name + "#" + snapshot.incarnation();
    }

    private List<String> newlyLogged(Map<String, NamesSnapshot> nodes) {
        Map<String, List<String>> logged = new TreeMap<>();
        nodes.forEach((name, snapshot) -> logged.put(start(name, snapshot), NamesChecks.logged(name, snapshot)));
        logged.put("conflicts", NamesChecks.conflicts(nodes));
        List<String> added = new ArrayList<>();
        logged.forEach(
                (whose, faults) -> added.addAll(NetworkChecks.added(faults, known.getOrDefault(whose, List.of()))));
        known = logged;
        return added;
    }

    private Counts newlyCounted(Map<String, NamesSnapshot> nodes) {
        Map<String, Counts> counts = new HashMap<>();
        nodes.forEach((name, snapshot) -> counts.put(
                start(name, snapshot),
                new Counts(
                        snapshot.granted(),
                        snapshot.held().stream()
                                .filter(held -> !held.winners().isEmpty())
                                .count())));
        Counts added = counts.entrySet().stream()
                .map(entry -> entry.getValue().minus(counted.getOrDefault(entry.getKey(), new Counts(0, 0))))
                .reduce(new Counts(0, 0), Counts::plus);
        counted = counts;
        return added;
    }

    private static int held(Map<String, NamesSnapshot> nodes) {
        return (int) nodes.values().stream()
                .flatMap(snapshot -> snapshot.held().stream())
                .filter(NamesSnapshot.Held::isOwed)
                .count();
    }

    @Override
    public void close() {
        testbed.close();
    }
}
