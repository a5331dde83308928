package dev.pando.entities.testkit.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.EntityException.Reason;
import dev.pando.Pando;
import dev.pando.core.StateStoreException;
import dev.pando.entities.testkit.runtime.Journal.Read;
import dev.pando.entities.testkit.runtime.Journal.Send;
import dev.pando.entities.testkit.runtime.Journal.SetTimer;
import dev.pando.sql.internal.entities.EntityStore;
import dev.pando.sql.internal.entities.Packet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Whoever reaches the database can call every entity.
@Tag("slow")
final class RelayTest extends RuntimeFixture {

    private static final Duration FAILURE_DETECTION = Duration.ofSeconds(10);

    private String owner = "";
    private String caller = "";

    @BeforeEach
    void startWithAnOwner() {
        start();
        owner = owner(ADA);
        caller = otherThan(owner);
    }

    private void disconnectAll() {
        cluster.nodes().names().forEach(node -> cluster.nodes().partition(List.of(node)));
        cluster.runFor(FAILURE_DETECTION);
    }

    private int appendThroughDatabase(String text) {
        return cluster.callOn(caller, pando -> pando.call(ADA, Journal.append(text)));
    }

    private Optional<String> networkProblem(String node) {
        return cluster.nodes().member(node).app().runtime().inspector().networkProblem();
    }

    @Test
    void eachKindOfRequestReachesAnUnreachableHolder() {
        disconnectAll();

        cluster.runOn(caller, pando -> {
            numbers(50).forEach(text -> pando.send(ADA, Journal.append(text)));
            assertThat(pando.call(ADA, new Read())).isEqualTo(numbers(50));
            assertThat(pando.callOnce("key", ADA, Journal.append("once"))).isEqualTo(51);
            assertThat(pando.callOnce("key", ADA, Journal.append("once"))).isEqualTo(51);
            assertThat(pando.call(BOB, new Journal.Visit(List.of(ADA)))).hasSize(51);
            assertThat(pando.delete(ADA)).isTrue();
        });

        assertThat(read(ADA)).isEmpty();
        assertThat(cluster.nodeOf(ADA)).contains(owner);
    }

    @Test
    void aClockThatIsSetBackRevivesNoExpiredRequest() {
        disconnectAll();
        List<Packet> lost = new ArrayList<>();
        packetFilter = sent -> {
            lost.addAll(sent);
            return List.of();
        };
        var _ = spawn(caller, pando -> pando.call(ADA, Journal.append("expired"), SECOND));
        cluster.runFor(SECOND.multipliedBy(2));
        Packet request = lost.getFirst();
        var _ = cluster.tables()
                .exchange(
                        new EntityStore.Holder(1, "crashed"),
                        List.of(new Packet(request.peer(), request.content(), SECOND.negated())));
        packetFilter = UnaryOperator.identity();

        cluster.nodes().simulation().ahead("database", HOUR.negated());
        cluster.runFor(SECOND.multipliedBy(2));

        assertThat(read(ADA)).isEmpty();
    }

    @Test
    void theFailureOfAHandlerComesBack() {
        disconnectAll();
        world.failing.add("bad");

        assertThat(failure(() -> appendThroughDatabase("bad")))
                .hasMessageContaining("bad fails")
                .matches(thrown -> thrown.reason() == Reason.FAILED);
    }

    @Test
    void anInMemoryEntityKeepsItsState() {
        Room room = new Room("hall", false);
        cluster.call(room, new Room.Enter());
        disconnectAll();

        assertThat(cluster.nodes().names().stream()
                        .map(node -> cluster.callOn(node, pando -> pando.call(room, new Room.Enter()))))
                .containsExactly(2, 3, 4);
    }

    @Test
    void aCallOutlastsTheLossOfItsConnection() {
        cluster.nodes().partition(List.of(owner));

        assertThat(appendThroughDatabase("a")).isEqualTo(1);
    }

    @Test
    void frequentCallsDoNotWaitForTheRenewalOfTheLease() {
        disconnectAll();
        appendThroughDatabase("first");

        assertThat(timeOf(() -> numbers(100).forEach(this::appendThroughDatabase)))
                .isLessThan(Duration.ofMillis(50).multipliedBy(100));
    }

    @Test
    void aSlowHandlerRunsOnce() {
        disconnectAll();
        world.slow.put("slow", Duration.ofSeconds(8));

        assertThat(appendThroughDatabase("slow")).isEqualTo(1);
        assertThat(world.runs("slow")).isEqualTo(1);
    }

    /// A call has two packets, its request and its answer.
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aCallTakesEffectOnceAlthoughAPacketIsLost(int lost) {
        disconnectAll();
        AtomicInteger sent = new AtomicInteger();
        packetFilter = packets ->
                packets.stream().filter(_ -> sent.incrementAndGet() != lost).toList();

        assertThat(appendThroughDatabase("a")).isEqualTo(1);
        assertThat(sent).hasValueGreaterThan(2);
        assertThat(read(ADA)).containsExactly("a");
    }

    @Test
    void oneWayRequestsOutlastFailingExchangesAndDamagedPackets() {
        disconnectAll();
        AtomicInteger exchanges = new AtomicInteger();
        packetFilter = packets -> switch (packets.isEmpty() ? 0 : exchanges.incrementAndGet()) {
            case 1 -> throw new StateStoreException("the connection is lost", true, null);
            case 2 -> List.of(new Packet(packets.getFirst().peer(), new byte[] {1, 2, 3}, MINUTE));
            default -> packets;
        };

        cluster.runOn(caller, pando -> numbers(3).forEach(text -> pando.send(ADA, Journal.append(text))));

        await(() -> world.runs("2") > 0);
        assertThat(read(ADA)).isEqualTo(numbers(3));
    }

    @Test
    void aCallFailsOverWhenItsHolderDies() {
        disconnectAll();
        world.slow.put("a", SECOND);
        var call = spawn(caller, pando -> pando.call(ADA, Journal.append("a")));
        await(() -> world.runs("a") == 1);

        cluster.nodes().crash(owner);

        assertThat(timeOf(() -> assertThat(await(call)).isEqualTo(1))).isLessThan(Duration.ofSeconds(4));
    }

    @Test
    void timersAndMessagesGoOnAfterTheHolderDies() {
        disconnectAll();
        cluster.runOn(
                caller,
                pando -> pando.call(ADA, Journal.append("sets", new SetTimer("t", SECOND.multipliedBy(3), "fires"))));
        cluster.runOn(otherThan(owner, caller), pando -> pando.call(ADA, new Read()));

        cluster.nodes().crash(owner);
        cluster.runOn(caller, pando -> pando.call(BOB, Journal.append("sends", new Send(ADA, "arrives"))));
        drain();

        assertThat(read(ADA)).containsExactlyInAnyOrder("sets", "fires", "arrives");
    }

    @Test
    void aRequestExpiresWithItsCall() {
        disconnectAll();
        appendThroughDatabase("first");
        cluster.nodes().pause(owner, Duration.ofMillis(500));

        var thrown = failure(
                () -> cluster.runOn(caller, pando -> pando.call(ADA, Journal.append("late"), Duration.ofMillis(200))));
        cluster.runFor(MINUTE.multipliedBy(2));

        assertThat(thrown.reason()).isEqualTo(Reason.UNKNOWN_OUTCOME);
        assertThat(read(ADA)).containsExactly("first");
        assertThat(cluster.tables().purgePackets()).isFalse();
    }

    @Test
    void connectedNodesExchangeNoPacketsEvenWhenOneIsKilled() {
        AtomicInteger exchanges = new AtomicInteger();
        packetFilter = packets -> {
            exchanges.incrementAndGet();
            return packets;
        };

        journals(30).forEach(journal -> append(journal, "a"));
        cluster.nodes().crash(owner);
        journals(30).forEach(journal -> append(journal, "b"));
        cluster.runFor(MINUTE);

        assertThat(exchanges).hasValue(0);
        assertThat(networkProblem(caller)).isEmpty();
    }

    @Test
    void thePollingEndsWithThePartition() {
        disconnectAll();
        appendThroughDatabase("a");
        cluster.nodes().heal();
        await(cluster.nodes()::isWhole);
        cluster.runFor(FAILURE_DETECTION);
        AtomicInteger exchanges = new AtomicInteger();
        packetFilter = packets -> {
            exchanges.incrementAndGet();
            return packets;
        };

        assertThat(appendThroughDatabase("b")).isEqualTo(2);
        cluster.runFor(FAILURE_DETECTION);

        assertThat(exchanges).hasValue(0);
        assertThat(networkProblem(caller)).isEmpty();
    }

    @Test
    void healthWarnsAndSubscribersGetGapsWhileANodeIsUnreachable() {
        AtomicInteger gaps = new AtomicInteger();
        Pando subscriber = cluster.nodes().member(caller).app();
        cluster.runOn(
                caller,
                _ -> subscriber.topic("prices", String.class).subscribe(_ -> {}).onGap(gaps::incrementAndGet));
        cluster.nodes().partition(List.of(owner));
        cluster.runFor(FAILURE_DETECTION);
        gaps.set(0);

        cluster.runFor(Duration.ofSeconds(21));

        assertThat(gaps).hasValueBetween(3, 5);
        assertThat(networkProblem(caller).orElseThrow()).contains(caller, "no connection to " + owner, "Topics");
    }
}
