package dev.pando.proof.chaos.grants;

import dev.pando.core.Token;
import dev.pando.proof.chaos.grants.GrantsReport.Cycle;
import dev.pando.proof.chaos.grants.GrantsReport.Share;
import dev.pando.proof.chaos.grants.GrantsReport.Writes;
import dev.pando.proof.chaos.grants.OperationLog.Page;
import dev.pando.proof.chaos.testbed.AgreedCycle;
import dev.pando.proof.chaos.testbed.GrantsSnapshot;
import dev.pando.proof.chaos.testbed.InjectedBug;
import dev.pando.proof.chaos.testbed.NodeSettings;
import dev.pando.proof.chaos.testbed.RegistryOperation;
import dev.pando.proof.chaos.testbed.Request;
import dev.pando.proof.chaos.testbed.Testbed;
import dev.pando.testkit.TemporaryFolder;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/// Lets faults happen to voters and holders of names, and looks after each whether all that was answered and
/// written meanwhile is as one copy of the names would have it.
///
/// Each turn has keys of its own. At its end nobody asks any more: then all nodes have to find the same holders,
/// and when these have ended, none.
final class GlobalScenario implements AutoCloseable {

    static final int NODES = 5;

    /// Until each node has been granted a name, before and after a fault.
    private static final long WORKS = Testbed.seconds(30);
    /// Until all nodes find the same.
    private static final long SETTLES = Testbed.seconds(20);
    private static final long LOOK_AGAIN = Testbed.seconds(1) / 5;
    /// How long all goes on before a fault.
    private static final long CALM = Testbed.seconds(1);

    private final long seed;
    private final InjectedBug plant;
    private final GrantsPlan plan;
    private final Testbed testbed;
    private final GrantsFaults disturb;
    private final TemporaryFolder journals;
    private final FencedSink fence;
    private final OperationLog operationLog;

    private final Map<String, Map<String, Long>> operations = new TreeMap<>();
    private Optional<Token> highest = Optional.empty();
    private long agreed;

    /// A run that has not begun.
    GlobalScenario(long seed, List<GrantsFault> kinds, InjectedBug plant, String logLevel, Consumer<String> progress)
            throws IOException {
        this.seed = seed;
        this.plant = plant;
        this.plan = new GrantsPlan(seed, kinds, NODES);
        this.journals = TemporaryFolder.create("chaos");
        this.fence = new FencedSink(plant == InjectedBug.FORGET_FENCE);
        this.operationLog = new OperationLog(fence);
        this.testbed = new Testbed(new Testbed.Setting(
                NODES,
                NodeSettings.Work.GRANTS,
                0,
                plant,
                Duration.ZERO,
                logLevel,
                progress,
                journals.path().toString()));
        this.disturb = new GrantsFaults(testbed, operationLog, journals, plant);
        testbed.history().listen(operationLog::note);
    }

    /// Lets faults begin for a while, and ends early when the registry does not come back.
    ///
    /// @param cyclesMax how many there are at most
    /// @throws IllegalStateException when the nodes do not find each other, or grant no names, to begin with
    GrantsReport run(Duration time, int cyclesMax) throws IOException, InterruptedException {
        testbed.open();
        testbed.grow(NODES);
        long begun = System.nanoTime();
        List<Cycle> cycles = new ArrayList<>();
        while (cycles.size() < cyclesMax && System.nanoTime() - begun < time.toNanos()) {
            Cycle cycle = cycle(plan.next());
            cycles.add(cycle);
            cycle.faults().forEach(fault -> testbed.say("  " + fault));
            if (cycle.again().isEmpty()) {
                testbed.say("names are not granted again on all nodes: that is the end of it");
                break;
            }
        }
        double took = (System.nanoTime() - begun) / (Testbed.MILLI * 1_000);
        return GrantsReport.of(seed, plant, cycles, operations, took);
    }

    // ---- one fault

    private Cycle cycle(GrantsCycle cycle) throws IOException, InterruptedException {
        long begun = System.nanoTime();
        testbed.members().values().forEach(member -> member.stands(Request.What.WORK, "", cycle.number()));
        if (!awaitGrants(testbed.names(), begun)) {
            throw new IllegalStateException("names are not granted on all nodes, though nothing happens to them");
        }
        testbed.pass(CALM);
        agreed = Math.max(agreed, index(look()));
        GrantsFaults.Span span = disturb.by(cycle);
        List<String> faults = new ArrayList<>(span.faults());
        boolean works = awaitGrants(testbed.names(), span.healed());
        if (!works) {
            faults.add("no name is granted on " + String.join(", ", idle(span.healed())) + " within "
                    + WORKS / Testbed.seconds(1) + " s");
        }
        faults.addAll(rest(cycle));
        Page page = operationLog.take();
        faults.addAll(violations(page, span));
        GrantsReport.count(page.operations(), operations);
        List<RegistryOperation> meanwhile =
                GrantsChecks.within(page.operations(), testbed.names(), span.begun(), span.ending());
        return new Cycle(
                cycle.number(),
                cycle.fault().id(),
                span.what(),
                page.operations().size(),
                page.operations().stream()
                        .filter(operation -> !operation.isAnswered())
                        .count(),
                Share.of(meanwhile.stream()
                        .filter(operation -> !span.alone().contains(operation.node()))
                        .toList()),
                Share.of(meanwhile.stream()
                        .filter(operation -> span.alone().contains(operation.node()))
                        .toList()),
                span.leaderless() ? next(page, testbed.names(), span.begun()) : Optional.empty(),
                works ? again(page, span.healed()) : Optional.empty(),
                Writes.of(page),
                faults.size(),
                AgreedCycle.few(faults));
    }

    /// Waits until each of these nodes was granted a name that it has asked for since a moment.
    private boolean awaitGrants(Collection<String> nodes, long since) throws InterruptedException {
        long until = System.nanoTime() + WORKS;
        while (!nodes.stream().allMatch(node -> operationLog.hasGranted(node, since))) {
            if (System.nanoTime() - until > 0) {
                return false;
            }
            testbed.pass(LOOK_AGAIN);
        }
        return true;
    }

    private List<String> idle(long since) {
        return testbed.names().stream()
                .filter(node -> !operationLog.hasGranted(node, since))
                .toList();
    }

    /// Until somebody was granted a name that had been asked for since a moment.
    private static Optional<Double> next(Page page, Collection<String> nodes, long since) {
        return page.operations().stream()
                .filter(operation -> nodes.contains(operation.node())
                        && operation.invoked() >= since
                        && operation.token().isPresent())
                .map(operation -> (operation.returned() - since) / Testbed.MILLI)
                .min(Double::compare);
    }

    /// Until each node was.
    private Optional<Double> again(Page page, long since) {
        return testbed.names().stream()
                .flatMap(node -> next(page, List.of(node), since).stream())
                .max(Double::compare);
    }

    // ---- what is looked at

    /// Has nobody ask any more, and then all holders end; says what the nodes do not agree on.
    private List<String> rest(GrantsCycle cycle) throws InterruptedException {
        tell(Request.What.REST, 0);
        List<String> faults = new ArrayList<>(settle(GrantsChecks::now));
        tell(Request.What.TERMINATE, cycle.number());
        faults.addAll(settle(GrantsChecks::left));
        Map<String, GrantsSnapshot> all = look();
        all.forEach((node, snapshot) -> snapshot.faults().forEach(fault -> faults.add(node + ": " + fault)));
        long index = index(all);
        if (index < agreed) {
            faults.add("the voters have forgotten what they had agreed on: " + agreed + " entries, and now " + index);
        }
        agreed = Math.max(agreed, index);
        return faults;
    }

    /// How much the voters have agreed on, as that node knows it that knows most.
    private static long index(Map<String, GrantsSnapshot> all) {
        return all.values().stream().mapToLong(GrantsSnapshot::index).max().orElse(0);
    }

    private void tell(Request.What what, int number) {
        testbed.members().values().forEach(member -> member.stands(what, "", number));
    }

    private Map<String, GrantsSnapshot> look() {
        Map<String, GrantsSnapshot> all = new TreeMap<>();
        testbed.members().forEach((name, member) -> all.put(name, member.stands()));
        return all;
    }

    /// Looks until nothing is wrong, or the time is up; says how the nodes stand then.
    private List<String> settle(Function<Map<String, GrantsSnapshot>, List<String>> wrong) throws InterruptedException {
        long until = System.nanoTime() + SETTLES;
        Map<String, GrantsSnapshot> all = look();
        List<String> faults = wrong.apply(all);
        while (!faults.isEmpty() && System.nanoTime() - until < 0) {
            testbed.pass(LOOK_AGAIN);
            all = look();
            faults = wrong.apply(all);
        }
        if (!faults.isEmpty()) {
            all.forEach((node, snapshot) -> testbed.say("  " + node + ": " + snapshot.told()));
        }
        return faults;
    }

    private List<String> violations(Page page, GrantsFaults.Span span) {
        List<String> faults = new ArrayList<>();
        GrantsChecks.histories(page).forEach((key, why) -> {
            faults.add(why);
            testbed.say("all that was asked of " + key + ", in the order in which it was:");
            page.operations().stream()
                    .filter(operation -> operation.key().equals(key))
                    .forEach(operation -> testbed.say("  " + operation.told(span.begun())));
        });
        faults.addAll(GrantsChecks.tokens(page.operations(), highest));
        highest = GrantsChecks.highest(page.operations(), highest);
        faults.addAll(GrantsChecks.alone(page.operations(), span.alone(), span.begun(), span.ending()));
        faults.addAll(GrantsChecks.losses(page));
        faults.addAll(GrantsChecks.fence(page.writes()));
        faults.addAll(testbed.history().newFaults());
        return faults;
    }

    @Override
    public void close() {
        testbed.close();
        fence.close();
        journals.close();
    }
}
