package dev.pando.testkit;

import static dev.pando.testkit.TopicNodes.DELIVERY;
import static dev.pando.testkit.TopicNodes.DETECTION;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.cluster.Cluster;
import dev.pando.cluster.topics.Presence;
import dev.pando.cluster.topics.PresenceDiff;
import dev.pando.cluster.topics.Subscription;
import dev.pando.cluster.topics.Topics;
import dev.pando.cluster.topics.Tracked;
import dev.pando.core.ExitReason;
import dev.pando.core.Node;
import dev.pando.core.Pid;
import dev.pando.core.Protocols;
import dev.pando.core.Resources;
import dev.pando.core.Self;
import dev.pando.tools.TestEffort;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Presence in simulated clusters.
final class SimulatedPresenceTest {

    private static final Status ONLINE = new Status("online");
    private static final Status TYPING = new Status("typing");

    record Status(String text) {}

    /// Applies diffs as a client would, and notes each one that does not fit its state.
    private static final class Mirror {
        final Map<String, Status> state = new TreeMap<>();
        final List<PresenceDiff<Status>> diffs = new ArrayList<>();
        final List<PresenceDiff<Status>> misfits = new ArrayList<>();
        final Subscription subscription;

        Mirror(Presence<Status> presence) {
            subscription = presence.subscribe(this::apply);
        }

        private void apply(PresenceDiff<Status> diff) {
            boolean fits = diff.snapshot() == diffs.isEmpty()
                    && diff.joined().keySet().stream().noneMatch(state::containsKey)
                    && state.keySet().containsAll(diff.updated().keySet())
                    && state.entrySet().containsAll(diff.left().entrySet());
            state.putAll(diff.joined());
            state.putAll(diff.updated());
            state.keySet().removeAll(diff.left().keySet());
            diffs.add(diff);
            if (!fits || diff.count() != state.size()) {
                misfits.add(diff);
            }
        }

        void shows(Map<String, Status> expected) {
            assertThat(misfits).isEmpty();
            assertThat(state).isEqualTo(expected);
        }
    }

    static LongStream seeds() {
        return Simulation.seeds(TestEffort.of(8, 300));
    }

    private static Presence<Status> room(Topics topics) {
        return topics.topic("room", String.class).presence(Status.class);
    }

    private static Presence<Status> room(SimulatedNodes<Topics> nodes, String on) {
        return room(nodes.member(on).app());
    }

    @Test
    void twoTabsOnTwoNodesCountOnceAndTheKeyLeavesWithTheLast() {
        try (var nodes = TopicNodes.start(1, 3)) {
            Mirror mirror = new Mirror(room(nodes, "n3"));
            nodes.runFor(DELIVERY);
            Tracked<Status> first = room(nodes, "n1").track("ada", ONLINE);
            Tracked<Status> second = room(nodes, "n2").track("ada", ONLINE);
            nodes.runFor(DELIVERY);
            assertThat(room(nodes, "n3").count()).isOne();
            assertThat(room(nodes, "n3").values("ada")).containsExactly(ONLINE, ONLINE);

            first.close();
            nodes.runFor(DELIVERY);
            mirror.shows(Map.of("ada", ONLINE));
            second.close();
            nodes.runFor(DELIVERY);

            mirror.shows(Map.of());
            assertThat(mirror.diffs).as("snapshot, join, leave").hasSize(3);
            mirror.subscription.close();
            nodes.alive().forEach(member -> assertThat(member.app().retained()).isZero());
        }
    }

    @Test
    void theLatestUpdateGivesTheValueAlsoFromANodeWhoseClockIsBehind() {
        try (var nodes = TopicNodes.start(1, 2)) {
            nodes.simulation().ahead("n2", Duration.ofMillis(900));
            Mirror mirror = new Mirror(room(nodes, "n2"));
            Tracked<Status> behind = room(nodes, "n1").track("ada", ONLINE);
            room(nodes, "n2").track("ada", ONLINE);
            nodes.runFor(DELIVERY);

            assertThat(behind.update(TYPING)).isTrue();
            nodes.runFor(DELIVERY);
            mirror.shows(Map.of("ada", TYPING));
            assertThat(mirror.diffs.getLast().updated()).isEqualTo(Map.of("ada", TYPING));

            behind.close();
            assertThat(behind.update(TYPING)).isFalse();
            nodes.runFor(DELIVERY);
            mirror.shows(Map.of("ada", ONLINE));
        }
    }

    @Test
    void theSnapshotHasEntriesFromBeforeThisNodeJoinedOrKnewTheirType() {
        try (var nodes = TopicNodes.start(1, 1)) {
            room(nodes, "n1").track("ada", ONLINE);
            String joined = nodes.addNode().name();
            nodes.runFor(DELIVERY);

            room(nodes, joined).track("bob", TYPING);
            Mirror mirror = new Mirror(room(nodes, joined));
            nodes.runFor(DELIVERY);

            mirror.shows(Map.of("ada", ONLINE, "bob", TYPING));
            assertThat(mirror.diffs).hasSize(1);
        }
    }

    @Test
    void aProcessGetsDiffsAndItsEntryEndsWithIt() {
        try (var nodes = TopicNodes.start(1, 2)) {
            Node node = nodes.member("n1").node();
            Pid user = node.spawn(() -> Self.receive(String.class));
            room(nodes, "n1").track("ada", ONLINE, user);
            nodes.runFor(DELIVERY);

            PresenceDiff<?> diff = nodes.call(nodes.member("n2").node(), () -> {
                room(nodes, "n2").subscribe(Self.pid());
                assertThat(Self.receive(PresenceDiff.class).snapshot()).isTrue();
                Self.exit(user, ExitReason.killed());
                return Self.receive(PresenceDiff.class);
            });
            nodes.runFor(DELIVERY);

            assertThat(diff).isEqualTo(new PresenceDiff<>("room", false, Map.of(), Map.of(), Map.of("ada", ONLINE), 0));
            nodes.alive().forEach(member -> assertThat(member.app().retained()).isZero());
        }
    }

    @Test
    void noGhostIsLeftOnceACrashIsNoticed() {
        try (var nodes = TopicNodes.start(1, 2)) {
            IntStream.range(0, 2_500).forEach(i -> room(nodes, "n1").track("user" + i, ONLINE));
            Mirror mirror = new Mirror(room(nodes, "n2"));
            nodes.runFor(DELIVERY);
            assertThat(mirror.state).hasSize(2_500);

            nodes.crash("n1");
            assertThat(nodes.until(() -> nodes.member("n2").cluster().nodes().isEmpty(), DETECTION))
                    .isTrue();
            nodes.runFor(Duration.ofMillis(50));

            mirror.shows(Map.of());
        }
    }

    @Test
    void aCrashOfTheServersMakesNobodyLeaveAndLosesNoChange() {
        try (var nodes = TopicNodes.start(1, 2)) {
            room(nodes, "n1").track("ada", ONLINE);
            Tracked<Status> bob = room(nodes, "n1").track("bob", ONLINE);
            Mirror mirror = new Mirror(room(nodes, "n2"));
            nodes.runFor(DELIVERY);

            bob.close();
            for (String crashed : List.of("n1", "n2", "n1")) {
                TopicNodes.crashServer(nodes, crashed);
                nodes.runFor(DETECTION);
            }

            mirror.shows(Map.of("ada", ONLINE));
            assertThat(mirror.diffs).allMatch(diff -> !diff.left().containsKey("ada"));
        }
    }

    @Test
    void theEntriesOfAServerThatIsNotRestartedExpireAfterFiveSeconds() {
        try (Simulation simulation = Simulation.of(1)) {
            List<Node> nodes = new ArrayList<>();
            List<Presence<Status>> rooms = new ArrayList<>();
            for (String name : List.of("a", "b")) {
                Node node = simulation.start(name, Protocols.none(), Resources.none());
                Cluster cluster = simulation.join(node);
                nodes.add(node);
                rooms.add(room(simulation.call(node, () -> Topics.start(cluster))));
            }
            rooms.getFirst().track("ada", ONLINE);
            simulation.runFor(DETECTION);

            nodes.getFirst().exit(nodes.getFirst().whereis(TopicNodes.SERVER).orElseThrow(), ExitReason.killed());
            simulation.runFor(Duration.ofSeconds(4));
            assertThat(rooms.getLast().count()).isOne();
            simulation.runFor(Duration.ofSeconds(2));
            assertThat(rooms.getLast().count()).isZero();
        }
    }

    @Test
    void eachSideOfAPartitionListsItsOwnEntriesAndAllConvergeAfterTheHeal() {
        try (var nodes = TopicNodes.start(1, 2)) {
            Tracked<Status> ada = room(nodes, "n1").track("ada", ONLINE);
            Tracked<Status> bob = room(nodes, "n1").track("bob", ONLINE);
            room(nodes, "n2").track("cy", ONLINE);
            Mirror mirror = new Mirror(room(nodes, "n2"));
            nodes.runFor(DELIVERY);

            nodes.partition(List.of("n1"));
            nodes.runFor(DETECTION);
            mirror.shows(Map.of("cy", ONLINE));
            assertThat(ada.update(TYPING)).isTrue();
            bob.close();
            nodes.heal();
            nodes.runFor(DETECTION);

            mirror.shows(Map.of("ada", TYPING, "cy", ONLINE));
            assertThat(room(nodes, "n1").list()).isEqualTo(mirror.state);
        }
    }

    @Test
    void aUserWhoReconnectsBeforeEachShutdownStaysPresentThroughARollingRestart() {
        try (var nodes = TopicNodes.start(1, 3)) {
            Mirror mirror = new Mirror(room(nodes, "n3"));
            room(nodes, "n1").track("ada", ONLINE);
            room(nodes, "n1").track("gone", ONLINE);

            for (List<String> step : List.of(List.of("n1", "n2"), List.of("n2", "n1"))) {
                room(nodes, step.getLast()).track("ada", ONLINE);
                nodes.runFor(DELIVERY);
                nodes.shutDown(step.getFirst());
                nodes.restart(step.getFirst());
                nodes.runFor(DETECTION);
            }

            mirror.shows(Map.of("ada", ONLINE));
            assertThat(mirror.diffs).allMatch(diff -> !diff.left().containsKey("ada"));
            nodes.names()
                    .forEach(name -> assertThat(room(nodes, name).values("ada")).containsExactly(ONLINE));
        }
    }

    /// Something that lives on one start of a node.
    private record On<T>(String name, Node node, T thing) {
        boolean survivedIn(SimulatedNodes<Topics> nodes) {
            return node.equals(nodes.member(name).node());
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void underFaultsDiffsHaveNoGapAndAllNodesConvergeOnTheOpenEntries(long seed) {
        try (var nodes = TopicNodes.start(seed, 3)) {
            RandomGenerator random = nodes.random("users");
            List<On<Tracked<Status>>> open = new ArrayList<>();
            List<On<Mirror>> mirrors = new ArrayList<>();
            nodes.faults(5, Duration.ofSeconds(20));
            for (int step = 0; step < 200; step++) {
                var member = nodes.alive().get(random.nextInt(nodes.alive().size()));
                Status status = new Status("step " + step);
                switch (member.isUp() ? random.nextInt(8) : -1) {
                    case 0, 1, 2 -> {
                        Tracked<Status> tab = room(member.app()).track("user" + random.nextInt(20), status);
                        open.add(new On<>(member.name(), member.node(), tab));
                    }
                    case 3, 4 -> {
                        if (!open.isEmpty()) {
                            open.remove(random.nextInt(open.size())).thing().close();
                        }
                    }
                    case 5 ->
                        open.stream().findFirst().ifPresent(tab -> tab.thing().update(status));
                    case 6 -> mirrors.add(new On<>(member.name(), member.node(), new Mirror(room(member.app()))));
                    case 7 -> TopicNodes.crashServer(nodes, member.name());
                    default -> {}
                }
                nodes.runFor(Duration.ofMillis(random.nextBoolean() ? random.nextInt(400) : random.nextInt(10)));
            }
            nodes.heal();
            nodes.runFor(DETECTION);

            Map<String, Status> agreed = room(nodes, "n1").list();
            List<String> tabs = open.stream()
                    .filter(tab -> tab.survivedIn(nodes))
                    .map(tab -> tab.thing().key())
                    .toList();
            for (String name : nodes.names()) {
                Presence<Status> room = room(nodes, name);
                assertThat(room.list()).isEqualTo(agreed);
                assertThat(agreed.keySet().stream()
                                .flatMap(key -> room.values(key).stream().map(_ -> key)))
                        .containsExactlyInAnyOrderElementsOf(tabs);
            }
            mirrors.stream()
                    .filter(mirror -> mirror.survivedIn(nodes))
                    .forEach(mirror -> mirror.thing().shows(agreed));
        }
    }
}
