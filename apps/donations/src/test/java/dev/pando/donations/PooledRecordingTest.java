package dev.pando.donations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.core.Node;
import dev.pando.core.Pid;
import dev.pando.core.Resources;
import dev.pando.core.Strategy;
import dev.pando.core.Supervisor;
import dev.pando.donations.Recording.Recorded;
import dev.pando.postgres.DatabaseProxy;
import dev.pando.tools.Jdbc;
import dev.pando.tools.Poll;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.joda.money.Money;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Donations that no worker has claimed, and their commit in one round trip to PostgreSQL.
@Tag("slow")
class PooledRecordingTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private LedgerPlace place;
    private DatabaseProxy proxy;
    private Ledger ledger;

    @BeforeEach
    void start() throws SQLException, IOException {
        place = LedgerPlace.postgres();
        LedgerConfig direct = place.config();
        Ledger.migrate(direct);
        proxy = new DatabaseProxy(direct.url());
        ledger = Ledger.open(new LedgerConfig(proxy.url(), direct.user(), direct.password(), 1, TIMEOUT));
    }

    @AfterEach
    void end() throws SQLException, IOException {
        if (place == null) {
            return; // skipped without PostgreSQL
        }
        ledger.close();
        proxy.close();
        place.close();
    }

    @Test
    void aNewDonationTakesOneRoundTrip() {
        record(ledger, "first");
        int before = proxy.roundTrips();

        IntStream.range(0, 100).forEach(i -> record(ledger, "key-" + i));

        // The pool tests its connection after a pause of the machine.
        assertThat(proxy.roundTrips() - before).isBetween(100, 110);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "preferQueryMode=simple", "stringtype=unspecified", "binaryTransfer=false", "autosave=always"
            })
    void textStaysTextWithAnyOptionOfTheDriver(String option) throws SQLException {
        LedgerConfig direct = place.config();
        try (Ledger own = Ledger.open(
                LedgerConfig.of(direct.url() + "?" + option, direct.user(), "").timeout(TIMEOUT))) {
            for (String text : List.of("NULL", "{a,\"b\"}", "O'Brien\\", " 王伟?; ")) {
                Entry entry =
                        Samples.entry(new Donation(text, new Donor(text), Money.parse("EUR 2"), text, Samples.TIME));

                assertThat(own.recordUnclaimed(entry, Optional.empty())).isEqualTo(new Recorded());
                assertThat(ledger.find(text)).contains(entry);
            }
        }
        assertThat(Jdbc.number(place::connect, "select count(*) from token_fence"))
                .as("donations that took the usual steps")
                .isZero();
    }

    @Test
    void aCommitWhoseAnswerIsLostIsRecordedOnceAndIsNoDuplicate() throws SQLException {
        record(ledger, "first");
        proxy.loseNextAnswer();

        assertThat(record(ledger, "second")).isEqualTo(new Recorded());
        assertDonations(2);
    }

    @Test
    void nodesThatRaceWithBothSpellingsOfEachKeyRecordItOnce() throws SQLException {
        try (Ledger other = Ledger.open(place.config().timeout(TIMEOUT))) {
            List<CompletableFuture<Recording>> attempts = IntStream.range(0, 80)
                    .mapToObj(i -> async(
                            () -> record(i % 2 == 0 ? ledger : other, i % 4 < 2 ? "k" + i / 4 : "\"k" + i / 4 + "\"")))
                    .toList();

            assertThat(attempts)
                    .map(CompletableFuture::join)
                    .filteredOn(Recorded.class::isInstance)
                    .hasSize(20);
        }
        assertDonations(20);
    }

    @Test
    void aLockedDonationStopsNoOtherAndAGracefulShutdownFinishesIt() throws SQLException {
        try (Node node = Node.start("alpha", DonationProtocols.all(), Resources.of(ledger));
                Connection other = place.connect();
                Statement lock = other.createStatement()) {
            Pid worker = node.start(new PooledWorker());
            other.setAutoCommit(false);
            lock.execute("insert into donation values ('locked', '', 1, 'EUR', 0, '', now(), '', '', '', '')");
            var locked = async(() -> attempt(node, worker, "locked"));
            Poll.until(() -> node.state(worker, TIMEOUT).equals(1));

            assertThat(attempt(node, worker, "free")).map(Receipt::recorded).contains(true);

            var stopped = CompletableFuture.runAsync(() -> node.stop(worker, TIMEOUT), Thread::startVirtualThread);
            other.rollback();
            assertThat(locked.join()).map(Receipt::recorded).contains(true);
            stopped.join();
        }
        assertDonations(2);
    }

    @Test
    void aRowThatAConstraintRefusesIsNotRetriedAndNamesTheCause() throws SQLException {
        place.run("alter table donation add check (amount < 100)");
        try (Node node = Node.start("alpha", DonationProtocols.all(), Resources.of(ledger))) {
            Workers workers = Workers.pooled(node);
            node.start(Supervisor.of(Strategy.REST_FOR_ONE, workers, new DonationRouter(workers).childSpec()));
            var route = new DonationRouter.Route(Samples.donation("large", "EUR 100"), "test", Node.FOREVER);

            assertThat(node.call(DonationRouter.NAME, route, TIMEOUT))
                    .isInstanceOfSatisfying(
                            DonationRouter.Unrouted.class,
                            refusal -> assertThat(refusal.reason().describe()).contains("23514"));
        }
    }

    private static Optional<Receipt> attempt(Node node, Pid worker, String id) {
        return node.call(
                        worker,
                        new PooledWorker.Attempt(Samples.donation(id, "EUR 2.00"), "test", Optional.empty()),
                        TIMEOUT)
                .map(Receipt.class::cast);
    }

    private static Recording record(Ledger ledger, String text) {
        var key = new ClientKey(Optional.of("office"), text);
        return ledger.recordUnclaimed(Samples.entry(Samples.donation(key.id(), "EUR 2.00")), Optional.of(key));
    }

    private void assertDonations(long count) throws SQLException {
        assertThat(ledger.report().rows()).isEqualTo(count);
        long counted = Jdbc.number(place::connect, "select sum(amount)::int from donation where counted");
        assertThat(Jdbc.number(place::connect, "select sum(amount)::int from donation_total"))
                .isEqualTo(counted);
        assertThat(Jdbc.number(place::connect, "select sum(amount)::int from donation_slot"))
                .isEqualTo(counted);
    }

    private static <T> CompletableFuture<T> async(Supplier<T> work) {
        return CompletableFuture.supplyAsync(work, Thread::startVirtualThread);
    }
}
