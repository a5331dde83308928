package dev.pando.donations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.cluster.Cluster;
import dev.pando.cluster.ClusterConfig;
import dev.pando.cluster.Cookie;
import dev.pando.core.ChildSpec;
import dev.pando.core.ExitReason;
import dev.pando.core.From;
import dev.pando.core.GenServer;
import dev.pando.core.Node;
import dev.pando.core.Pid;
import dev.pando.core.ProcessInfo;
import dev.pando.core.Resources;
import dev.pando.core.Self;
import dev.pando.core.Step;
import dev.pando.core.Strategy;
import dev.pando.core.Supervisor;
import dev.pando.donations.DonationImport.Progress;
import dev.pando.horde.Placement;
import dev.pando.testkit.FreePorts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Imports on a real node, whose workers end at any time.
@Tag("slow")
class DonationImportTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int ROWS = 1_500;

    enum Binding {
        LOCAL,
        HORDE;

        /// Starts the workers and their router.
        private Workers start(Node node) {
            Optional<Cluster> cluster = this == HORDE ? Optional.of(cluster(node)) : Optional.empty();
            Workers workers = cluster.map(joined -> Workers.horde(
                            joined,
                            HordeWorkers.options(Placement.consistentHash()).passivateAfter(Duration.ofMillis(20))))
                    .orElseGet(() -> Workers.local(node, Duration.ofMillis(20)));
            List<ChildSpec> tree = new ArrayList<>();
            cluster.ifPresent(joined -> tree.add(joined.childSpec()));
            tree.add(workers.childSpec());
            tree.add(new DonationRouter(workers).childSpec());
            node.start(Supervisor.of(Strategy.ONE_FOR_ONE, tree.toArray(ChildSpec[]::new)));
            return workers;
        }

        private static Cluster cluster(Node node) {
            int port = FreePorts.take(1).getFirst();
            return Cluster.of(
                    node, ClusterConfig.of("test").cookie(Cookie.random()).listen("127.0.0.1", port));
        }
    }

    @ParameterizedTest
    @EnumSource
    void eachDonationIsRecordedOnceWhateverEndsItsWorker(Binding binding) throws InterruptedException {
        try (Ledger ledger = Samples.emptyLedger();
                Node node = Node.start("alpha", DonationProtocols.all(), Resources.of(ledger))) {
            Workers workers = binding.start(node);
            AtomicInteger killed = new AtomicInteger();

            Progress done = new DonationImport(node, () -> List.of(node.name()), TIMEOUT)
                    .run(killing(node, SampleDonations.stream(ROWS).iterator(), killed), "test");

            assertThat(killed).hasPositiveValue();
            assertThat(done.failed() + done.different()).isZero();
            assertThat(done.done()).isEqualTo(ROWS);
            assertThat(ledger.report().rows()).isEqualTo(ROWS);
            assertThat(ledger.missing(
                            SampleDonations.stream(ROWS).map(Donation::id).toList()))
                    .isEmpty();
            awaitNone(workers);
        }
    }

    /// Kills a worker for every tenth donation that is read.
    private static Iterator<Donation> killing(Node node, Iterator<Donation> donations, AtomicInteger killed) {
        AtomicInteger read = new AtomicInteger();
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return donations.hasNext();
            }

            @Override
            public Donation next() {
                if (read.incrementAndGet() % 10 == 0) {
                    node.processes().stream()
                            .filter(process -> process.label().contains("Worker"))
                            .map(ProcessInfo::pid)
                            .findAny()
                            .ifPresent(worker -> {
                                node.exit(worker, ExitReason.killed());
                                killed.incrementAndGet();
                            });
                }
                return donations.next();
            }
        };
    }

    /// All have ended, since they had nothing more to do.
    private static void awaitNone(Workers workers) throws InterruptedException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (!workers.here().isEmpty()) {
            assertThat(System.nanoTime())
                    .as("workers live on: %s", workers.here())
                    .isLessThan(deadline);
            Thread.sleep(5);
        }
    }

    @Test
    void aDonationThatIsSentAgainWhileItsWorkerEndsIsAnswered() {
        Donation donation = Samples.donation("d-1", "USD 5.00");
        var route = new DonationRouter.Route(donation, "test", TIMEOUT);
        try (Ledger ledger = Samples.emptyLedger();
                Node node = Node.start("alpha", DonationProtocols.all(), Resources.of(ledger))) {
            // About as long as a request takes.
            Workers workers = Workers.local(node, Duration.ofNanos(100_000));
            node.start(
                    Supervisor.of(Strategy.ONE_FOR_ONE, workers.childSpec(), new DonationRouter(workers).childSpec()));
            Set<Pid> seen = new HashSet<>();

            List<Boolean> recorded = IntStream.range(0, 1_000)
                    .mapToObj(_ -> {
                        seen.add(workers.startOrGet("d-1", TIMEOUT));
                        return ((Receipt) node.call(DonationRouter.NAME, route, TIMEOUT)).recorded();
                    })
                    .toList();

            assertThat(recorded.getFirst()).isTrue();
            assertThat(recorded.subList(1, recorded.size())).containsOnly(false);
            assertThat(seen).hasSizeGreaterThan(1);
        }
    }

    @Test
    void enoughDonationsAreUnderWayToFillTheLedgersBatchesAndNoMore() throws InterruptedException {
        int rows = 3 * DonationImport.UNDER_WAY;
        AtomicInteger read = new AtomicInteger();
        AtomicInteger answered = new AtomicInteger();
        AtomicInteger most = new AtomicInteger();
        try (Node node = Node.start("alpha", DonationProtocols.all())) {
            node.start(new FullBatches(answered), DonationRouter.NAME);
            Iterator<Donation> donations = SampleDonations.stream(rows)
                    .peek(_ -> most.accumulateAndGet(read.incrementAndGet() - answered.get(), Math::max))
                    .iterator();

            Progress done = new DonationImport(node, () -> List.of(node.name()), TIMEOUT).run(donations, "test");

            assertThat(done).isEqualTo(new Progress(rows, 0, 0, 0));
            assertThat(most).hasValue(DonationImport.UNDER_WAY);
        }
    }

    @Test
    void aDonationTimesOutOnlyWhileNoOtherGetsAReceipt() throws InterruptedException {
        try (Node node = Node.start("alpha", DonationProtocols.all())) {
            List<Donation> donations = SampleDonations.stream(8).toList();
            List<String> accepted = donations.stream().skip(1).map(Donation::id).toList();
            Set<String> confirmed = ConcurrentHashMap.newKeySet();
            node.start(new SlowRouter(accepted), DonationRouter.NAME);

            Progress done = new DonationImport(node, () -> List.of(node.name()), Duration.ofSeconds(5))
                    .run(donations.iterator(), "test", receipt -> confirmed.add(receipt.donationId()));

            assertThat(done).isEqualTo(new Progress(7, 0, 0, 1));
            assertThat(confirmed).hasSameElementsAs(accepted);
        }
    }

    /// A router that accepts one more of some donations each second. Its state is the time of its start.
    private record SlowRouter(List<String> ids) implements GenServer<DonationRouter.Message, Long> {
        @Override
        public Long init() {
            return Self.node().host().clock().nanos();
        }

        @Override
        public Step<Long> handle(DonationRouter.Message message, Long start) {
            var route = (DonationRouter.Route) message;
            String id = route.donation().id();
            long seconds =
                    Duration.ofNanos(Self.node().host().clock().nanos() - start).toSeconds();
            DonationRouter.Routed answer = ids.stream().limit(seconds).anyMatch(id::equals)
                    ? new Receipt(id, route.donation().amount(), true, true)
                    : new DonationRouter.Unrouted(id, ExitReason.shutdown());
            return Step.reply(route, answer, start);
        }
    }

    /// A router that answers no donation before a whole batch of them waits.
    private record FullBatches(AtomicInteger answered)
            implements GenServer<DonationRouter.Message, List<From<DonationRouter.Routed>>> {

        @Override
        public List<From<DonationRouter.Routed>> init() {
            return new ArrayList<>();
        }

        @Override
        public Step<List<From<DonationRouter.Routed>>> handle(
                DonationRouter.Message message, List<From<DonationRouter.Routed>> waiting) {
            waiting.add(Self.from((DonationRouter.Route) message));
            if (waiting.size() == DonationImport.UNDER_WAY) {
                answered.addAndGet(waiting.size());
                waiting.forEach(from ->
                        from.reply(new Receipt("d", Zakat.of(org.joda.money.Money.parse("USD 1.00")), true, true)));
                waiting.clear();
            }
            return Step.noReply(waiting);
        }
    }
}
