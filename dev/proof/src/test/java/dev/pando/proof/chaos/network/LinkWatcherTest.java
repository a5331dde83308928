package dev.pando.proof.chaos.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.cluster.Cluster;
import dev.pando.core.GenServer;
import dev.pando.core.Node;
import dev.pando.core.NodeName;
import dev.pando.core.Resources;
import dev.pando.core.Self;
import dev.pando.core.Step;
import dev.pando.testkit.SimulatedNodes;
import dev.pando.testkit.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class LinkWatcherTest {

    private static final Duration SETTLE_TIME = Duration.ofSeconds(20);

    private final List<TalkLog> logs = List.of(new TalkLog(), new TalkLog());
    private final Set<Integer> unanswered = ConcurrentHashMap.newKeySet();

    /// Says where it is, but for some of the questions, by their number.
    private record Forgetful(Set<Integer> unanswered) implements GenServer<Probe.Where, Integer> {
        @Override
        public Integer init() {
            Self.trapExits(true);
            return 0;
        }

        @Override
        public Step<Integer> handle(Probe.Where where, Integer asked) {
            return unanswered.contains(asked + 1) ? Step.noReply(asked + 1) : Step.reply(where, Self.pid(), asked + 1);
        }
    }

    private SimulatedNodes<TalkLog> start() {
        return SimulatedNodes.start(Simulation.of(1), 2, Probe.PROTOCOLS, Resources::none, this::boot);
    }

    private TalkLog boot(Node node, Cluster cluster) {
        boolean first = node.name().name().equals("n1");
        TalkLog log = logs.get(first ? 0 : 1);
        if (first) {
            cluster.monitorNodes(node.start(new LinkWatcher(NodeName.of("n2"), log)));
        } else {
            node.start(new Forgetful(unanswered), Probe.NAME);
        }
        return log;
    }

    private List<TalkSnapshot.Arm> arms() {
        return logs.getFirst().snapshot(1, List.of()).arms();
    }

    @Test
    void aLinkIsMadeAndConfirmedOnce() {
        try (var nodes = start()) {
            nodes.runFor(SETTLE_TIME);

            assertThat(arms()).singleElement().matches(arm -> arm.confirmed() && arm.certain() && !arm.isSpent());
        }
    }

    @Test
    void unansweredRequestIsRetried() {
        unanswered.addAll(List.of(1, 3, 4));
        try (var nodes = start()) {
            nodes.runFor(SETTLE_TIME);

            assertThat(arms()).singleElement().matches(TalkSnapshot.Arm::confirmed);
        }
    }

    @Test
    void aLinkThatFiredIsMadeAnewAndConfirmed() {
        try (var nodes = start()) {
            nodes.runFor(SETTLE_TIME);
            nodes.partition(List.of("n1"));
            nodes.runFor(SETTLE_TIME);
            nodes.heal();
            nodes.runFor(SETTLE_TIME);

            assertThat(arms()).hasSize(2).allMatch(TalkSnapshot.Arm::confirmed);
            assertThat(arms()).first().matches(TalkSnapshot.Arm::isSpent);
            assertThat(arms()).last().matches(arm -> !arm.isSpent());
        }
    }
}
