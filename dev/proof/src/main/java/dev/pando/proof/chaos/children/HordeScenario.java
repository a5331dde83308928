package dev.pando.proof.chaos.children;

import dev.pando.proof.chaos.children.ChildrenReport.Cycle;
import dev.pando.proof.chaos.testbed.AgreedCycle;
import dev.pando.proof.chaos.testbed.Agreement;
import dev.pando.proof.chaos.testbed.ChildrenSnapshot;
import dev.pando.proof.chaos.testbed.ChildrenSnapshot.Life;
import dev.pando.proof.chaos.testbed.Fault;
import dev.pando.proof.chaos.testbed.History;
import dev.pando.proof.chaos.testbed.History.Event;
import dev.pando.proof.chaos.testbed.InjectedBug;
import dev.pando.proof.chaos.testbed.Member;
import dev.pando.proof.chaos.testbed.NodeSettings;
import dev.pando.proof.chaos.testbed.Plan;
import dev.pando.proof.chaos.testbed.PlannedFault;
import dev.pando.proof.chaos.testbed.Request;
import dev.pando.proof.chaos.testbed.Testbed;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Carries a plan out with nodes that run the children of one supervisor, and looks after each
/// fault whether each child that should live does so once, where all nodes find it, and has kept
/// what it had.
///
/// No child is started, ended or called any more from just before the end of a fault, so that there
/// is a moment from which on all agree. In every fourth cycle they are until after all nodes have
/// met again; that moment says nothing then.
final class HordeScenario implements AutoCloseable {

    private static final long AGREE = Testbed.seconds(30);
    /// With a fault that is built in they never do.
    private static final long AGREE_PLANTED = Testbed.seconds(10);
    /// How long the states of copies may take after that.
    private static final long MERGED = Testbed.seconds(5);
    /// Until the news of the last start are everywhere.
    private static final long NEWS = Testbed.seconds(1) / 4;
    /// Nodes that are too late to be one cluster again have so much longer: the run goes on with them.
    private static final Duration LATE = Duration.ofSeconds(50);
    private static final int FILL_TURNS = 10;

    private final Plan plan;
    private final InjectedBug plant;
    private final long agree;
    private final int children;
    private final NoticeChecks noticeChecks;
    private final Testbed testbed;
    private final History history;
    private final Random random;

    /// Of these nobody knows whether they were started or ended.
    private final Set<String> unsure = new HashSet<>();
    /// What the last cycle was to end.
    private Set<String> ended = Set.of();

    private record Found(Optional<Agreement> agreement, Map<String, ChildrenSnapshot> nodes) {}

    /// A run that has not begun.
    ///
    /// @param stop how long a process is stopped
    /// @param within how soon nodes have to notice what happens to the network
    HordeScenario(
            Plan plan,
            InjectedBug plant,
            int nodes,
            int children,
            Duration stop,
            Duration within,
            String logLevel,
            Consumer<String> progress) {
        this.plan = plan;
        this.plant = plant;
        this.agree = plant == InjectedBug.NONE ? AGREE : AGREE_PLANTED;
        this.children = children;
        this.noticeChecks = new NoticeChecks(within);
        this.random = new Random(plan.seed());
        this.testbed = new Testbed(
                new Testbed.Setting(nodes, NodeSettings.Work.CHILDREN, children, plant, stop, logLevel, progress),
                within.plus(LATE));
        this.history = testbed.history();
    }

    /// Carries it out.
    ///
    /// @throws IllegalStateException when the nodes do not find each other to begin with
    ChildrenReport run() throws IOException, InterruptedException {
        long begun = System.nanoTime();
        List<Cycle> cycles = testbed.play(plan, this::cycle, Cycle::failed);
        double took = (System.nanoTime() - begun) / (Testbed.MILLI * 1_000);
        return ChildrenReport.of(plan.seed(), plant, children, cycles, testbed.leftOut(), took);
    }

    private Cycle cycle(PlannedFault cycle) throws IOException, InterruptedException {
        boolean busy = AgreedCycle.isBusy(cycle);
        List<String> faults = new ArrayList<>();
        Map<String, Life> before = fill(faults);
        history.forgetSamples();
        all().forEach(member -> member.call(children));
        int from = history.size();
        ChildRequests requests = new ChildRequests(testbed, random, before, children, busy);
        Testbed.Span span = testbed.disturb(cycle, requests);
        if (busy) {
            testbed.passTogether(span);
            requests.rest();
        }
        Testbed.Looked<Found> looked = testbed.lookWhenQuiet(cycle, span.healed(), () -> look(requests, cycle));
        // Without what a node said whose name another one has now.
        List<Event> events = history.since(from).stream()
                .filter(event -> event.start() == history.start(event.observer()))
                .toList();
        AgreedCycle.Took took = AgreedCycle.Took.of(
                span.healed(),
                events,
                busy,
                looked.found().isPresent(),
                looked.found().flatMap(Found::agreement));
        faults.addAll(requests.faults());
        faults.addAll(noticeChecks.unnoticed(cycle, span, events, testbed::name));
        // How long a JVM takes to start says nothing of the cluster.
        double starting = (history.readySince(span.healed()) - span.healed()) / Testbed.MILLI;
        faults.addAll(noticeChecks.late(took.remerge().map(millis -> millis - starting)));
        if (cycle.fault() == Fault.BUSY && events.stream().anyMatch(event -> !event.up())) {
            faults.add("nodes lost each other while handlers computed on " + testbed.name(cycle.victim()));
        }
        faults.addAll(replaced(span.healed()));
        faults.addAll(looked.faults());
        Map<String, ChildrenSnapshot> nodes = looked.found().map(Found::nodes).orElse(Map.of());
        looked.found().ifPresent(found -> faults.addAll(faults(found, requests, cycle)));
        faults.addAll(history.newFaults());
        return new Cycle(
                cycle.number(),
                cycle.fault().id(),
                cycle.what(),
                cycle.nodes(),
                ChildrenChecks.living(nodes).size(),
                requests.carriedOut(nodes, Request.What.START).size(),
                requests.carriedOut(nodes, Request.What.TERMINATE).size(),
                nodes.values().stream().mapToLong(ChildrenSnapshot::done).sum(),
                nodes.values().stream().mapToLong(ChildrenSnapshot::failed).sum(),
                conflicts(nodes),
                busy,
                took,
                requests.takenOver(),
                faults.size(),
                AgreedCycle.few(faults));
    }

    /// What nodes still run though another one has their name.
    private List<String> replaced(long healed) throws InterruptedException {
        List<String> faults = new ArrayList<>();
        for (Member old : testbed.replaced()) {
            int running = running(old);
            while (running > 0 && !noticeChecks.isLate(System.nanoTime() - healed)) {
                testbed.pass(NEWS);
                running = running(old);
            }
            if (running > 0) {
                faults.add(old.name() + " has a successor, and still runs " + running + " children "
                        + NoticeChecks.seconds(System.nanoTime() - healed) + " after it went on");
            }
        }
        return faults;
    }

    private static int running(Member member) {
        return member.isAlive()
                ? (int) member.children().lives().stream()
                        .filter(Life::isLiving)
                        .count()
                : 0;
    }

    private Collection<Member> all() {
        return testbed.members().values();
    }

    /// Has children started until there are as many as there are to be.
    ///
    /// @return those that live, each of them once
    private Map<String, Life> fill(List<String> faults) throws InterruptedException {
        all().forEach(member -> member.call(0));
        Map<String, ChildrenSnapshot> nodes = ask();
        for (int turn = 0; turn < FILL_TURNS && living(nodes).size() < children; turn++) {
            start(living(nodes));
            testbed.pass(NEWS);
            nodes = ask();
        }
        Map<String, Life> living = living(nodes);
        if (living.size() < children) {
            String why = nodes.values().stream()
                    .flatMap(snapshot -> snapshot.orders().stream())
                    .flatMap(order -> order.failure().stream())
                    .reduce("no start failed", (_, last) -> last);
            faults.add("no more than " + living.size() + " children come to live: " + why);
        }
        faults.addAll(ChildrenChecks.logged(nodes, ended));
        unsure.removeAll(living.keySet());
        return living;
    }

    /// Has each node start its share of what is missing.
    private void start(Map<String, Life> living) {
        List<String> free = ChildRequests.free(living, children, random);
        List<Member> members = List.copyOf(all());
        Map<Member, List<String>> shares = new HashMap<>();
        for (int i = 0; i < children - living.size(); i++) {
            shares.computeIfAbsent(members.get(i % members.size()), _ -> new ArrayList<>())
                    .add(free.get(i));
            unsure.add(free.get(i));
        }
        shares.forEach((member, ids) -> member.tell(Request.What.START, ids));
        members.forEach(Member::await);
    }

    private Map<String, ChildrenSnapshot> ask() {
        Map<String, ChildrenSnapshot> nodes = new TreeMap<>();
        testbed.members().forEach((name, member) -> nodes.put(name, member.children()));
        return nodes;
    }

    private static Map<String, Life> living(Map<String, ChildrenSnapshot> nodes) {
        Map<String, Life> once = new TreeMap<>();
        ChildrenChecks.living(nodes).forEach((id, lives) -> {
            if (lives.size() == 1) {
                once.put(id, lives.getFirst());
            }
        });
        return once;
    }

    /// Waits until all agree, or a node notices something, and asks each.
    private Found look(ChildRequests requests, PlannedFault cycle) throws InterruptedException {
        int size = history.size();
        testbed.awaitAgreement(agree);
        Map<String, ChildrenSnapshot> nodes = ask();
        // The states of copies that have ended may still be on their way.
        long until = System.nanoTime() + MERGED;
        while (!lostCalls(nodes, requests, cycle).isEmpty()
                && history.size() == size
                && System.nanoTime() - until < 0) {
            testbed.pass(NEWS);
            nodes = ask();
        }
        return new Found(testbed.agreement(), nodes);
    }

    private List<String> lostCalls(Map<String, ChildrenSnapshot> nodes, ChildRequests requests, PlannedFault cycle) {
        Set<String> open = new HashSet<>(unsure);
        open.addAll(requests.unsure(nodes));
        return ChildrenChecks.lostCalls(nodes, requests.owed(cycle, nodes, open));
    }

    private List<String> faults(Found found, ChildRequests requests, PlannedFault cycle) {
        List<String> faults = new ArrayList<>();
        if (found.agreement().isEmpty()) {
            faults.add("not all nodes find what lives in time");
        }
        unsure.addAll(requests.unsure(found.nodes()));
        faults.addAll(ChildrenChecks.now(found.nodes(), requests.owed(cycle, found.nodes(), unsure)));
        ended = requests.ended();
        faults.addAll(ChildrenChecks.logged(found.nodes(), ended));
        return faults;
    }

    private static int conflicts(Map<String, ChildrenSnapshot> nodes) {
        return (int) nodes.values().stream()
                .flatMap(snapshot -> snapshot.lives().stream())
                .filter(life -> !life.winners().isEmpty())
                .count();
    }

    @Override
    public void close() {
        testbed.close();
    }
}
