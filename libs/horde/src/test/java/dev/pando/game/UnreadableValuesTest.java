package dev.pando.game;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pando.cluster.Groups;
import dev.pando.cluster.topics.Topic;
import dev.pando.cluster.topics.Topics;
import dev.pando.core.Call;
import dev.pando.core.Cast;
import dev.pando.core.Down;
import dev.pando.core.ExitReason;
import dev.pando.core.GenServer;
import dev.pando.core.Pid;
import dev.pando.core.Protocols;
import dev.pando.core.Resources;
import dev.pando.core.Self;
import dev.pando.core.Step;
import dev.pando.core.wire.Payload;
import dev.pando.horde.HordeRegistry;
import dev.pando.horde.Router;
import dev.pando.testkit.SimulatedNodes;
import dev.pando.testkit.Simulation;
import dev.pando.testkit.TestCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A value that a node cannot read harms only itself. Only `n2` knows the type [Novel].
@Tag("slow")
final class UnreadableValuesTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    record Novel(int number) implements Cast {}

    record Ask(Payload value) implements Call<Payload> {}

    record Oracle() implements GenServer<Ask, Integer> {
        @Override
        public Integer init() {
            return 0;
        }

        @Override
        public Step<Integer> handle(Ask ask, Integer state) {
            return Step.reply(
                    ask, ask.value().value().equals("novel") ? new Payload(new Novel(1)) : ask.value(), state);
        }
    }

    record Parts(Pid oracle, Groups groups, HordeRegistry names, Topic<Payload> topic) {}

    private final SimulatedNodes<Parts> nodes =
            SimulatedNodes.start(Simulation.of(1), 2, Protocols.of(Oracle.class), Resources::none, (node, cluster) -> {
                if (node.name().name().equals("n2")) {
                    node.addProtocols(Protocols.of(Novel.class));
                }
                return new Parts(
                        node.start(new Oracle()),
                        Groups.start(cluster),
                        HordeRegistry.start(cluster, "names"),
                        Topics.start(cluster).topic("all", Payload.class));
            });
    private final TestCluster.Member<Parts> older = nodes.member("n1");
    private final TestCluster.Member<Parts> newer = nodes.member("n2");

    @AfterEach
    void close() {
        nodes.close();
    }

    @Test
    void requestFailsAtOnceAndCastBlocksNoLaterCall() {
        nodes.run(newer.node(), () -> {
            Router<String> router = Router.to(Self.node(), (_, _) -> older.app().oracle());
            assertThatThrownBy(() -> router.call("key", new Ask(new Payload(new Novel(1))), TIMEOUT))
                    .hasMessageContainingAll("NotAccepted", "Novel");
            router.cast("key", new Novel(1));
            assertThat(router.call("key", new Ask(new Payload("known")), TIMEOUT)
                            .value())
                    .isEqualTo("known");
        });
    }

    @Test
    void answerAndExitReasonReachThoseWhoWait() {
        nodes.run(older.node(), () -> {
            Pid oracle = newer.app().oracle();
            Self.monitor(oracle);
            assertThatThrownBy(() -> Self.call(oracle, new Ask(new Payload("novel")), TIMEOUT))
                    .hasMessageContainingAll("was handled", "Novel");
            newer.node().exit(oracle, ExitReason.Other.of(new Novel(1)));
            assertThat(Self.receive(Down.class, TIMEOUT).orElseThrow().reason().describe())
                    .contains("Novel");
        });
    }

    @Test
    void batchesOfGroupsRegistriesTopicsAndPresenceKeepTheirOtherValues() {
        List<Object> published = new ArrayList<>();
        nodes.run(older.node(), () -> older.app().topic().subscribe(message -> published.add(message.value())));
        Parts parts = newer.app();
        nodes.run(newer.node(), () -> {
            for (Object value : List.of(new Novel(1), "known", new Novel(2))) {
                parts.groups().join(value, parts.oracle());
                parts.names().register(value, parts.oracle());
                parts.topic().publish(new Payload(value));
                parts.topic().presence(Payload.class).track(value.toString(), new Payload(value));
            }
            parts.names().register("with a novel value", parts.oracle(), new Novel(3));
        });
        nodes.runFor(Duration.ofMinutes(2));

        assertThat(older.app().groups().groups()).containsExactly("known");
        assertThat(older.app().names().count()).isEqualTo(2);
        assertThat(older.app().names().lookup("with a novel value")).contains(parts.oracle());
        assertThat(published).containsExactly("known");
        assertThat(older.app().topic().presence(Payload.class).list()).containsOnlyKeys("known");
    }
}
