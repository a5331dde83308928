package dev.pando.entities.testkit.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.DeadLetter;
import dev.pando.EntityException;
import dev.pando.Pando;
import dev.pando.core.Self;
import dev.pando.entities.testkit.SimulatedEntities;
import dev.pando.entities.testkit.internal.MemoryEntityStore;
import dev.pando.testkit.Regions;
import dev.pando.testkit.Simulation;
import dev.pando.testkit.TestCluster.Member;
import dev.pando.tools.TestEffort;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Three regions of three nodes, with round trips of 80 to 200 ms. `n1` and the shared database are in `eu`, `n2`
/// is in `us`, and `n3` in `ap`.
@Tag("slow")
final class RegionsTest extends RuntimeFixture {

    private static final List<String> REGIONS = List.of("eu", "us", "ap");
    private static final Duration SHORTEST_ROUND_TRIP = Duration.ofMillis(80);
    private static final Duration DETECTION = Duration.ofSeconds(25);
    private static final String MARKER = "TOP-SECRET";
    private static final Wallet EU = new Wallet("eu", "ada");
    private static final Wallet US = new Wallet("us", "ada");
    private static final Wallet AP = new Wallet("ap", "ada");

    private final Wallet.Actions actions = new Wallet.Actions(new ArrayList<>());

    private void startRegions() {
        cluster = SimulatedEntities.start(
                Simulation.seeds(1).findFirst().orElseThrow(),
                9,
                Regions.threeContinents(),
                builder -> builder.resource(world).resource(actions).attempts(2),
                Wallet.class,
                Journal.class);
    }

    private long add(String node, Wallet wallet, long cents) {
        return cluster.callOn(node, pando -> pando.call(wallet, new Wallet.Add(cents, "")));
    }

    private Wallet.State state(Wallet wallet) {
        return cluster.callOn(
                cluster.nodes().inRegion(wallet.region()).getFirst(), pando -> pando.call(wallet, new Wallet.Read()));
    }

    private void drainAll() {
        await(() -> cluster.tables().items().isEmpty()
                && REGIONS.stream()
                        .allMatch(region -> cluster.tables(region).items().isEmpty()));
    }

    @Test
    void regionalCallsWaitForNoOtherRegionNotEvenTheFirstOfAShard() {
        startRegions();
        for (String region : REGIONS) {
            List<String> nodes = cluster.nodes().inRegion(region);
            for (int i = 0; i < 30; i++) {
                Wallet wallet = new Wallet(region, "w" + i);
                long start = cluster.nodes().simulation().nanos();

                assertThat(add(nodes.get(i % nodes.size()), wallet, 1)).isOne();

                assertThat(Duration.ofNanos(cluster.nodes().simulation().nanos() - start))
                        .isLessThan(SHORTEST_ROUND_TRIP);
                assertThat(cluster.nodeOf(wallet).orElseThrow()).isIn(nodes);
            }
        }
    }

    @Test
    void aSimulationWithoutRegionsRunsTheEntitiesOfAllRegions() {
        cluster = SimulatedEntities.start(1, 2, builder -> builder.resource(actions), Wallet.class);
        add("n1", EU, 5);

        cluster.call(EU, new Wallet.Pay(US, 2));
        cluster.runFor(SECOND);

        assertThat(List.of(add("n2", EU, 0), add("n2", US, 0))).containsExactly(3L, 2L);
        assertThat(cluster.nodeOf(US)).isPresent();
    }

    @Test
    @Tag("quick")
    void anEntityIsInspectedAndErasedFromAnotherRegion() {
        startRegions();
        add("n1", EU, 5);

        cluster.runOn("n2", pando -> {
            assertThat(pando.inspect(EU).state().orElseThrow()).contains(":5");
            assertThat(pando.inspect(EU).holderAnswers()).isTrue();
            assertThat(pando.erase(EU).hadState()).isTrue();
            assertThat(pando.inspect(EU).state()).isEmpty();
        });
    }

    @Test
    void everyKindOfRequestWorksFromAnotherRegion() {
        startRegions();
        cluster.runOn("n2", pando -> {
            assertThat(pando.call(EU, new Wallet.Add(1, ""))).isOne();
            assertThat(pando.callOnce("key", EU, new Wallet.Add(1, ""))).isEqualTo(2);
            IntStream.range(0, 10).forEach(i -> pando.send(EU, new Wallet.Add(1, "note " + i)));
            assertThat(pando.call(EU, new Wallet.Read()).note()).isEqualTo("note 9");
            assertThat(pando.call(US, new Wallet.Add(5, "")))
                    .as("the same id in another region")
                    .isEqualTo(5);
        });
        cluster.runOn("n3", pando -> {
            assertThat(pando.callOnce("key", EU, new Wallet.Add(1, ""))).isEqualTo(2);
            assertThat(pando.call(AP, new Wallet.Add(1, ""))).isOne();
            assertThat(pando.ids(Wallet.class)).containsExactly(AP, EU, US);
            assertThat(pando.ids(Wallet.class, Optional.of(AP), 1)).containsExactly(EU);
            assertThat(pando.ids(Wallet.class, "us")).containsExactly(US);
            assertThat(pando.delete(US)).isTrue();
            assertThat(pando.ids(Wallet.class, "us")).isEmpty();
            pando.call(AP, new Wallet.Report(ADA));
        });
        cluster.skip(MINUTE);
        drainAll();

        assertThat(read(ADA)).containsExactly("from ap");
        assertThat(actions.nodes()).singleElement().isIn(cluster.nodes().inRegion("ap"));
        assertThat(state(EU).cents()).isEqualTo(12);
    }

    @Test
    @Tag("thorough")
    void aWrongRegionAndADeadlockAcrossRegionsAreExplained() {
        startRegions();

        assertThat(failure(() -> add("n1", new Wallet(" ", "ada"), 1)).reason())
                .isEqualTo(EntityException.Reason.REJECTED);
        assertThat(failure(() -> add("n1", new Wallet("eu ", "ada"), 1))).hasMessageContaining("whitespace");
        assertThat(failure(() ->
                        cluster.callOn("n1", pando -> pando.call(new Wallet("ue", "ada"), new Wallet.Read(), SECOND))))
                .hasMessageContaining("no node of region 'ue'")
                .hasMessageContaining("[ap, eu, us]")
                .extracting(EntityException::reason)
                .isEqualTo(EntityException.Reason.UNAVAILABLE);
        assertThat(failure(() -> cluster.call(EU, new Wallet.CallOn(List.of(US, AP, EU)))))
                .hasMessageContaining("deadlock");
    }

    @Test
    void anyNodeListsRetriesAndCountsTheDeadLettersOfAllRegions() {
        startRegions();
        Wallet other = new Wallet("eu", "bob");
        cluster.call(EU, new Wallet.Donate(US, -1));
        cluster.call(EU, new Wallet.Donate(US, 10));
        cluster.call(US, new Wallet.Donate(AP, -1));
        cluster.call(other, new Wallet.Donate(US, 1));
        await(() -> cluster.tables("us").deadLetters(0, 9).size()
                        + cluster.tables("ap").deadLetters(0, 9).size()
                == 2);
        cluster.runFor(SECOND);
        assertThat(state(US).cents()).as("only the failed sender is held back").isOne();

        List<DeadLetter> dead = cluster.callOn("n1", pando -> pando.deadLetters(0, 9));
        assertThat(dead).extracting(DeadLetter::entity).containsExactlyInAnyOrder("Wallet/us/ada", "Wallet/ap/ada");
        cluster.runOn("n3", pando -> {
            assertThat(pando.deadLetters(0, 1)).containsExactly(dead.getFirst());
            assertThat(pando.deadLetters(dead.getFirst().number(), 9)).containsExactly(dead.getLast());
            var _ = pando.runtime().inspector().survey();
            Self.sleep(SECOND);
            var survey = pando.runtime().inspector().survey().orElseThrow();
            assertThat(survey.deadLetters()).isEqualTo(2);
            assertThat(survey.unknownKinds()).isEmpty();
            assertThat(survey.shardsTotal()).isEqualTo(4 * 16);
            assertThat(pando.retryDeadLetter(dead.getFirst().number())).isTrue();
            Self.sleep(SECOND.multipliedBy(2));
            dead.forEach(letter ->
                    assertThat(pando.discardDeadLetter(letter.number())).isTrue());
            assertThat(pando.discardDeadLetter(dead.getFirst().number())).isFalse();
        });
        drainAll();
        assertThat(state(US).cents()).isEqualTo(11);
    }

    /// Counts the frames with the marker that cross a border from now on.
    private AtomicInteger watchBorders() {
        Regions regions = Regions.threeContinents();
        AtomicInteger leaks = new AtomicInteger();
        cluster.nodes().simulation().tap((from, to, frame) -> {
            if (!Objects.equals(
                            regions.labels(from).get("region"),
                            regions.labels(to).get("region"))
                    && hasMarker(frame)) {
                leaks.incrementAndGet();
            }
        });
        return leaks;
    }

    private static boolean hasMarker(byte @Nullable [] bytes) {
        return bytes != null && new String(bytes, StandardCharsets.ISO_8859_1).contains(MARKER);
    }

    private static boolean hasMarker(MemoryEntityStore tables) {
        return tables.rows().entrySet().stream()
                        .anyMatch(row -> row.getKey().id().contains(MARKER)
                                || hasMarker(row.getValue().state()))
                || tables.items().stream().anyMatch(item -> item.name().contains(MARKER) || hasMarker(item.payload()));
    }

    @Test
    void theIdStateAndRequestsOfARegionalEntityStayInItsRegion() {
        startRegions();
        AtomicInteger leaks = watchBorders();
        for (int i = 0; i < 10; i++) {
            Wallet secret = new Wallet("us", MARKER + i);
            cluster.runOn("n2", pando -> {
                var _ = pando.callOnce(MARKER, secret, new Wallet.Add(1, MARKER));
                pando.call(secret, new Wallet.Pay(new Wallet("us", MARKER), 1));
                // These two cross a border, and must not carry the id of their sender.
                pando.call(secret, new Wallet.Donate(EU, -1));
                pando.call(secret, new Wallet.CallOn(List.of(AP)));
            });
        }
        cluster.nodes().crash("n5");
        cluster.nodes().shutDown("n8");
        cluster.runFor(SECOND.multipliedBy(5));
        cluster.runOn("n1", pando -> pando.runtime().inspector().survey().ifPresent(_ -> {}));
        cluster.runOn(
                "n2",
                pando -> assertThat(pando.ids(Wallet.class, "us").map(wallet -> pando.call(wallet, new Wallet.Read())))
                        .hasSize(11));

        assertThat(leaks).hasValue(0);
        assertThat(hasMarker(cluster.tables("us"))).isTrue();
        assertThat(cluster.tables("eu").items()).hasSize(10);
        assertThat(List.of(cluster.tables(), cluster.tables("eu"), cluster.tables("ap")))
                .noneMatch(RegionsTest::hasMarker);
    }

    @Test
    void theSameCheckFindsTheMarkerOfEntitiesWithoutARegion() {
        startRegions();
        AtomicInteger leaks = watchBorders();
        for (int i = 0; i < 10; i++) {
            Journal secret = new Journal(MARKER + i);
            var _ = cluster.callOn("n2", pando -> pando.call(secret, Journal.append(MARKER)));
        }

        assertThat(leaks).hasPositiveValue();
        assertThat(hasMarker(cluster.tables())).isTrue();
    }

    @Test
    void aPartitionBetweenRegionsFailsNoRegionalRequestAndMovesNoEntity() {
        startRegions();
        List<Wallet> wallets = List.of(EU, US, AP);
        wallets.forEach(wallet -> add("n1", wallet, 100));
        List<Optional<String>> owners = wallets.stream().map(cluster::nodeOf).toList();
        REGIONS.forEach(cluster.nodes()::partitionRegion);

        for (int second = 1; second <= DETECTION.toSeconds(); second++) {
            for (int i = 0; i < wallets.size(); i++) {
                Wallet wallet = wallets.get(i);
                Wallet next = wallets.get((i + 1) % wallets.size());
                cluster.runOn(cluster.nodes().inRegion(wallet.region()).get(second % 3), pando -> {
                    pando.call(wallet, new Wallet.Pay(next, 1), SHORTEST_ROUND_TRIP.multipliedBy(2));
                    assertThat(pando.runtime().inspector().databaseProblem()).isEmpty();
                });
            }
            cluster.runFor(SECOND);
        }

        assertThat(wallets.stream().map(cluster::nodeOf)).containsExactlyElementsOf(owners);
        cluster.runOn("n2", pando -> {
            assertThat(pando.runtime().inspector().sharedDatabaseProblem().orElseThrow())
                    .startsWith("the shared database");
            assertThat(pando.deadLetters(0, 9)).isEmpty();
            assertThat(failure(() -> pando.call(EU, new Wallet.Read(), SECOND)).reason())
                    .isEqualTo(EntityException.Reason.UNAVAILABLE);
            assertThat(failure(() -> pando.ids(Wallet.class, Optional.empty(), 9)))
                    .hasMessageContaining("ids(kind, region)");
            assertThat(pando.ids(Wallet.class, "us")).containsExactly(US);
        });
        cluster.heal();
        drainAll();
        assertThat(wallets.stream().map(this::state))
                .allMatch(state -> state.cents() == 100 && state.misordered() == 0);
    }

    @Test
    @Tag("thorough")
    void aRegionRestartsDuringAPartitionAndItsMessagesArriveAfterTheHeal() {
        startRegions();
        cluster.nodes().partitionRegion("ap");
        cluster.runOn("n3", pando -> IntStream.range(0, 250).forEach(_ -> pando.send(AP, new Wallet.Pay(EU, 1))));
        assertThat(state(AP).cents()).isEqualTo(-250);
        cluster.nodes().inRegion("ap").forEach(cluster.nodes()::crash);
        cluster.nodes().inRegion("ap").forEach(cluster.nodes()::restart);
        cluster.skip(Duration.ofDays(30));

        assertThat(add("n6", AP, 250)).isZero();

        cluster.heal();
        drainAll();
        assertThat(state(EU).cents()).isEqualTo(250);
        assertThat(state(EU).misordered()).isZero();
    }

    static LongStream seeds() {
        return Simulation.seeds(TestEffort.of(1, 60));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void transfersBetweenRegionsArriveOnceAndInOrderThroughPartitionsCrashesAndDatabaseFaults(long seed) {
        cluster = SimulatedEntities.start(seed, 9, Regions.threeContinents(), Wallet.class);
        RandomGenerator random = cluster.nodes().random("transfers");
        List<Wallet> wallets = REGIONS.stream()
                .flatMap(region -> Stream.of(new Wallet(region, "a"), new Wallet(region, "b")))
                .toList();
        var _ = cluster.nodes().faults(6, MINUTE);
        for (int step = 0; step < 120; step++) {
            if (step % 6 == 0) {
                injectFault(random);
            }
            List<Member<Pando>> up =
                    cluster.nodes().alive().stream().filter(Member::isUp).toList();
            for (int i = 0; i < 2 && !up.isEmpty(); i++) {
                Wallet from = wallets.get(random.nextInt(wallets.size()));
                var pay = new Wallet.Pay(wallets.get(random.nextInt(wallets.size())), 1 + random.nextInt(100));
                var _ = spawn(up.get(random.nextInt(up.size())).name(), pando -> {
                    pando.call(from, pay);
                    return true;
                });
            }
            cluster.runFor(Duration.ofMillis(500));
        }
        cluster.heal();
        await(cluster.nodes()::isWhole);
        cluster.runFor(Duration.ofSeconds(16));
        drainAll();

        List<Wallet.State> states = wallets.stream().map(this::state).toList();
        assertThat(states.stream().mapToLong(Wallet.State::cents).sum()).isZero();
        assertThat(states).allMatch(state -> state.misordered() == 0);
        assertThat(states.stream()
                        .flatMap(state -> state.received().values().stream())
                        .mapToInt(count -> count)
                        .sum())
                .isGreaterThan(30);
    }

    private void injectFault(RandomGenerator random) {
        String region = REGIONS.get(random.nextInt(REGIONS.size()));
        Duration time = Duration.ofMillis(500 + random.nextInt(6_000));
        switch (random.nextInt(7)) {
            case 0 -> cluster.nodes().partitionRegion(region);
            case 1 -> cluster.database(region).crash(time);
            case 2, 3 -> cluster.database(region).loseAnswers(time);
            case 4 -> cluster.database(region).commitLate(time);
            default -> cluster.nodes().heal();
        }
    }
}
