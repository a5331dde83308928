package dev.pando.proof.chaos.scale;

import dev.pando.proof.chaos.testbed.History;
import dev.pando.proof.chaos.testbed.InjectedBug;
import dev.pando.proof.chaos.testbed.Member;
import dev.pando.proof.chaos.testbed.NodeLine.Counted;
import dev.pando.proof.chaos.testbed.NodeSettings;
import dev.pando.proof.chaos.testbed.PlannedFault.Way;
import dev.pando.proof.chaos.testbed.Sample.Sum;
import dev.pando.proof.chaos.testbed.Testbed;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// Starts many nodes, measures them when they are idle, kills some and cuts them into halves. After each step all
/// entries have to be found by all nodes, once.
final class ScaleScenario implements AutoCloseable {

    /// How many JVMs start at the same time.
    private static final int STARTING = 4;
    /// How many JVMs start between two lines of progress.
    private static final int PROGRESS = 10;
    private static final int CONTESTED = 100;
    private static final long REST = Testbed.seconds(5);
    private static final long LOOK_AGAIN = Testbed.seconds(1) / 2;
    /// How long a step is waited for between two lines of progress.
    private static final long SILENCE = Testbed.seconds(20);
    private static final long CUT = Testbed.seconds(10);

    private final long seed;
    private final int nodes;
    private final int entries;
    private final Duration idle;
    private final Duration within;
    private final Duration failureTimeout;
    private final Testbed testbed;
    private final History history;
    private final ClassArchive archive = new ClassArchive();
    private final ExecutorService asking = Executors.newVirtualThreadPerTaskExecutor();
    private final List<ScaleReport.Step> steps = new ArrayList<>();
    private final List<Traffic> traffic = new ArrayList<>();
    private final List<String> faults = new ArrayList<>();
    /// Which keys each node was told to hold.
    private final Map<Integer, List<String>> keys = new ConcurrentHashMap<>();
    /// Nodes with different numbers are parted, or have been killed.
    private final Map<String, Integer> sides = new ConcurrentHashMap<>();

    /// A run that has not begun.
    ///
    /// @param idle for how long idle nodes are measured
    /// @param within how long a step may take
    ScaleScenario(
            long seed,
            int nodes,
            int entries,
            InjectedBug plant,
            Duration idle,
            Duration within,
            Duration failureTimeout,
            String logLevel,
            Consumer<String> progress) {
        this.seed = seed;
        this.nodes = nodes;
        this.entries = entries;
        this.idle = idle;
        this.within = within;
        this.failureTimeout = failureTimeout;
        this.testbed = new Testbed(new Testbed.Setting(
                nodes, NodeSettings.Work.ENTRIES, entries, plant, Duration.ZERO, logLevel, progress));
        this.history = testbed.history();
    }

    ScaleReport run(boolean onlyIdle) throws IOException, InterruptedException {
        long begun = System.nanoTime();
        testbed.open();
        testbed.failureTimeout(failureTimeout);
        List<Integer> all = IntStream.rangeClosed(1, nodes).boxed().toList();
        for (int node : all) {
            testbed.network().add(node);
        }
        testbed.use(archive.flags(testbed));
        try {
            play(all, onlyIdle);
        } catch (Member.SilentException e) {
            faults.add(String.valueOf(e.getMessage()));
        }
        faults.addAll(history.newFaults());
        return new ScaleReport(seed, nodes, entries, failureTimeout.toSeconds(), steps, traffic, since(begun), faults);
    }

    /// Runs the steps until one fails.
    private void play(List<Integer> all, boolean onlyIdle) throws IOException, InterruptedException {
        List<Integer> shuffled = new ArrayList<>(all);
        Collections.shuffle(shuffled, new Random(seed));
        boolean _ = start("one cluster, since the last JVM started", all)
                && measure("nothing to hold")
                && (onlyIdle
                        || (hold("all entries are found everywhere", all)
                                && measure("%,d entries".formatted(entries))
                                && kill(shuffled.subList(0, Math.max(1, nodes / 10)))
                                && cut(shuffled.subList(0, nodes / 2), shuffled.subList(nodes / 2, nodes))));
    }

    private static double since(long nanos) {
        return (System.nanoTime() - nanos) / (Testbed.MILLI * 1_000);
    }

    // ---- the steps

    private boolean start(String what, List<Integer> started) throws IOException, InterruptedException {
        long begun = System.nanoTime();
        int place = history.size();
        for (int node : started) {
            if (!history.await(
                    () -> testbed.names().size() - history.joined() < STARTING, System.nanoTime() + within.toNanos())) {
                faults.add("JVMs do not start");
                return false;
            }
            keys.remove(node);
            testbed.start(node);
            if (node % PROGRESS == 0 && started.size() == nodes) {
                testbed.say("%d JVMs are started: %.0f s".formatted(node, since(begun)));
            }
        }
        history.await(() -> history.joined() == testbed.names().size(), System.nanoTime() + within.toNanos());
        return step(what, history.readySince(begun), place, () -> history.isTogether(testbed.names()), this::missing);
    }

    private String missing() {
        List<String> missing = history.missing(testbed.names());
        return missing.size() + " sessions, such as "
                + missing.stream().limit(3).toList();
    }

    private boolean measure(String when) throws IOException, InterruptedException {
        long begun = System.nanoTime();
        int place = history.size();
        testbed.pass(REST);
        Traffic measured = Traffic.measure(when, testbed, idle);
        traffic.add(measured);
        testbed.say("each node sends %.0f bytes/s and takes %.1f %% of a processor"
                .formatted(measured.bytes(), measured.processorPercent()));
        note("idle, " + when, begun, place);
        return true;
    }

    /// Has these nodes hold their shares of the entries.
    private boolean hold(String what, List<Integer> holders) throws InterruptedException {
        long begun = System.nanoTime();
        int place = history.size();
        holders.forEach(node -> keys.put(
                node,
                IntStream.range(0, entries)
                        .filter(entry -> entry % nodes == node - 1)
                        .mapToObj(entry -> "entry-" + entry)
                        .toList()));
        // One after the other: what one node registers keeps all others busy, and they share the processors.
        holders.forEach(node -> testbed.member(node).hold(keys.getOrDefault(node, List.of()), within));
        return found(what, begun, place, keys.keySet(), entries);
    }

    private boolean kill(List<Integer> victims) throws IOException, InterruptedException {
        int place = history.size();
        List<Member> killed = victims.stream().map(testbed::member).toList();
        List<String> names = killed.stream().map(Member::name).toList();
        List<String> others =
                testbed.names().stream().filter(name -> !names.contains(name)).toList();
        names.forEach(name -> sides.put(name, 1));
        long begun = System.nanoTime();
        killed.forEach(Member::kill);
        boolean noticed = step(
                "all have noticed that " + names.size() + " were killed",
                begun,
                place,
                () -> parted(others, names),
                () -> "some are still there");
        killed.forEach(Member::close);
        List<Integer> left = new ArrayList<>(keys.keySet());
        left.removeAll(victims);
        int held = left.stream()
                .mapToInt(node -> keys.getOrDefault(node, List.of()).size())
                .sum();
        boolean again = noticed
                && found("their entries are found nowhere", begun, place, left, held)
                && start("one cluster, since the last was started again", victims);
        sides.clear();
        return again && hold("all entries are found everywhere", victims);
    }

    private boolean cut(List<Integer> one, List<Integer> other) throws IOException, InterruptedException {
        List<Way> ways = new ArrayList<>();
        for (int from : one) {
            for (int to : other) {
                ways.add(new Way(from, to));
                ways.add(new Way(to, from));
            }
        }
        List<String> ones = one.stream().map(testbed::name).toList();
        List<String> others = other.stream().map(testbed::name).toList();
        int place = history.size();
        ones.forEach(name -> sides.put(name, 1));
        long begun = System.nanoTime();
        testbed.network().cut(ways);
        boolean apart = step(
                "all have noticed a cut into halves",
                begun,
                place,
                () -> parted(ones, others) && parted(others, ones),
                () -> "some still see the other half");
        // Held on both sides: one holder has to go.
        List<String> contested =
                IntStream.range(0, CONTESTED).mapToObj(key -> "both-" + key).toList();
        ask(List.of(one.getFirst(), other.getFirst()), node -> {
            testbed.member(node).hold(contested, within);
            return node;
        });
        boolean settled = apart
                && found("one half finds what it holds", begun, place, one, held(one) + CONTESTED)
                && found("the other half finds what it holds", begun, place, other, held(other) + CONTESTED);
        testbed.pass(CUT);
        int healing = history.size();
        testbed.network().heal(ways);
        long healed = System.nanoTime();
        boolean together = step(
                "one cluster, since the cut was healed",
                healed,
                healing,
                () -> history.isTogether(testbed.names()),
                this::missing);
        sides.clear();
        return settled
                && together
                && found("all entries are found everywhere", healed, healing, keys.keySet(), entries + CONTESTED);
    }

    private int held(List<Integer> some) {
        return some.stream()
                .mapToInt(node -> keys.getOrDefault(node, List.of()).size())
                .sum();
    }

    private boolean parted(List<String> observers, List<String> peers) {
        return observers.stream().noneMatch(observer -> peers.stream().anyMatch(peer -> history.sees(observer, peer)));
    }

    // ---- what is looked at

    /// Waits until something holds.
    ///
    /// @param place the first event of the history that belongs to this step
    private boolean step(String what, long begun, int place, BooleanSupplier holds, Supplier<String> otherwise)
            throws InterruptedException {
        long until = System.nanoTime() + within.toNanos();
        while (until - System.nanoTime() > SILENCE && !history.await(holds, System.nanoTime() + SILENCE)) {
            testbed.say("not yet after %.0f s: %s; %s".formatted(since(begun), what, otherwise.get()));
        }
        boolean held = history.await(holds, until);
        note(what, begun, place);
        if (!held) {
            faults.add("not within " + within.toSeconds() + " s: " + what + "; " + otherwise.get());
        }
        return held;
    }

    private void note(String what, long begun, int place) {
        long lost = history.since(place).stream()
                .filter(event -> !event.up())
                .filter(event -> sides.getOrDefault(event.observer(), 0).equals(sides.getOrDefault(event.peer(), 0)))
                .count();
        steps.add(new ScaleReport.Step(what, since(begun), lost));
        testbed.say("%s: %.1f s, %d sessions lost".formatted(what, since(begun), lost));
    }

    /// Waits until each of some nodes finds exactly what they hold together.
    ///
    /// @param expected how many entries that has to be
    private boolean found(String what, long begun, int place, Collection<Integer> some, int expected)
            throws InterruptedException {
        long until = System.nanoTime() + within.toNanos();
        while (true) {
            Map<Integer, Counted> counts = new TreeMap<>();
            ask(some, node -> Map.entry(node, testbed.member(node).entries(within)))
                    .forEach(entry -> counts.put(entry.getKey(), entry.getValue()));
            List<String> wrong = wrong(counts, expected);
            if (wrong.isEmpty()) {
                note(what, begun, place);
                return true;
            }
            if (System.nanoTime() - until > 0) {
                note(what, begun, place);
                faults.add("not within " + within.toSeconds() + " s: " + what);
                wrong.stream().limit(10).forEach(faults::add);
                return false;
            }
            testbed.pass(LOOK_AGAIN);
        }
    }

    /// What is lost or there twice.
    static List<String> wrong(Map<Integer, Counted> counts, int expected) {
        Sum held = counts.values().stream().map(Counted::held).reduce(Sum.NONE, Sum::plus);
        Sum joined = counts.values().stream().map(Counted::joined).reduce(Sum.NONE, Sum::plus);
        List<String> wrong = new ArrayList<>();
        if (held.count() != expected) {
            wrong.add("%d entries live, and not %d".formatted(held.count(), expected));
        }
        counts.forEach((node, count) -> {
            if (!count.found().equals(held)) {
                wrong.add("node%d finds other names than there are: %d of %d"
                        .formatted(node, count.found().count(), held.count()));
            }
            if (!count.members().equals(joined)) {
                wrong.add("node%d finds other members of groups than there are: %d of %d"
                        .formatted(node, count.members().count(), joined.count()));
            }
        });
        return wrong;
    }

    private <R> List<R> ask(Collection<Integer> some, Function<Integer, R> question) throws InterruptedException {
        List<R> answers = new ArrayList<>();
        for (Future<R> answer : asking.invokeAll(some.stream()
                .<Callable<R>>map(node -> () -> question.apply(node))
                .toList())) {
            try {
                answers.add(answer.get());
            } catch (ExecutionException e) {
                throw e.getCause() instanceof RuntimeException failure
                        ? failure
                        : new IllegalStateException(e.getCause());
            }
        }
        return answers;
    }

    @Override
    public void close() {
        asking.shutdownNow();
        testbed.close();
        archive.close();
    }
}
