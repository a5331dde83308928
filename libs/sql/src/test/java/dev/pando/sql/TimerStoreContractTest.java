package dev.pando.sql;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pando.core.NodeName;
import dev.pando.core.Ref;
import dev.pando.core.StateStore;
import dev.pando.core.StateStoreException;
import dev.pando.core.TimerStore;
import dev.pando.core.TimerStore.Change;
import dev.pando.core.TimerStore.Claimed;
import dev.pando.core.TimerStore.DeadLetter;
import dev.pando.core.TimerStore.DuePage;
import dev.pando.core.TimerStore.NextRun;
import dev.pando.core.TimerStore.Position;
import dev.pando.core.TimerStore.Retries;
import dev.pando.core.TimerStore.Settlement;
import dev.pando.core.TimerStore.Timer;
import dev.pando.core.Token;
import dev.pando.postgres.PgBouncer;
import dev.pando.postgres.PostgresServer;
import dev.pando.postgres.SharedPostgres;
import dev.pando.testkit.SimulatedStateStore;
import dev.pando.testkit.Simulation;
import dev.pando.tools.Tools;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.ds.PGSimpleDataSource;

/// What each [TimerStore] does: on SQLite, on H2, on PostgreSQL, through PgBouncer, and in the test kit.
@Tag("slow")
class TimerStoreContractTest {

    private static final Instant NOON = Instant.parse("2030-05-06T12:00:00Z");
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final NodeName NODE = NodeName.of("alpha");
    private static final long ALPHA = 1;
    private static final long BETA = 2;

    @TempDir
    private static Path folder;

    @Nested
    class OnH2 extends Contract {
        @Override
        StateStore open() throws SQLException {
            return open(Database.h2());
        }
    }

    @Nested
    class OnSqlite extends Contract {
        @Override
        StateStore open() {
            return open(Database.sqlite());
        }
    }

    @Nested
    class OnPostgres extends Contract {
        @Override
        StateStore open() throws SQLException {
            return open(Database.postgres());
        }
    }

    @Nested
    class ThroughPgBouncer extends Contract {
        @Override
        StateStore open() throws Exception {
            Tools.need(PostgresServer.programs().isPresent(), PostgresServer.MISSING);
            Tools.need(PgBouncer.program().isPresent(), PgBouncer.MISSING);
            var source = new PGSimpleDataSource();
            String url = SharedPostgres.newDatabase();
            source.setURL(url);
            source.setUser(PostgresServer.USER);
            SqlStateStore.migrate(source);
            PgBouncer bouncer = PgBouncer.start(folder, url);
            opened.push(bouncer);
            source.setURL(bouncer.url(url));
            SqlStateStore states = SqlStateStore.open(source);
            opened.push(states);
            return states;
        }
    }

    @Nested
    class Simulated extends Contract {
        @Override
        StateStore open() {
            Simulation simulation = Simulation.of(1);
            opened.push(simulation);
            return SimulatedStateStore.of(simulation);
        }
    }

    /// The tests share a database, and each has an application of its own.
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    abstract static class Contract {

        final Deque<AutoCloseable> opened = new ArrayDeque<>();
        private StateStore states;
        private TimerStore store;
        private String app;
        private int serial;

        abstract StateStore open() throws Exception;

        StateStore open(Database database) {
            opened.push(database);
            var source = new CountingSource(database);
            SqlStateStore.migrate(source);
            SqlStateStore sql = SqlStateStore.open(source);
            opened.push(sql);
            return sql;
        }

        @BeforeAll
        void start() throws Exception {
            states = open();
            store = states.timers().orElseThrow();
        }

        @BeforeEach
        void nextApplication() {
            app = "app" + ++serial;
        }

        @AfterAll
        void end() throws Exception {
            for (AutoCloseable each : opened) {
                each.close();
            }
        }

        private static Instant at(int seconds) {
            return NOON.plusSeconds(seconds);
        }

        private byte[] unique() {
            return Integer.toString(++serial).getBytes(UTF_8);
        }

        private Timer timer(String id, int due, String receiver, String schedule) {
            return new Timer(id, at(due), receiver, unique(), unique(), schedule);
        }

        private Timer put(String id, int due, String receiver, String schedule) {
            Timer timer = timer(id, due, receiver, schedule);
            store.put(app, timer);
            return timer;
        }

        private Timer put(String id, int due) {
            return put(id, due, "ada", "");
        }

        private List<Claimed> claim(long holder, int now, int max, String... receivers) {
            SequencedMap<String, Integer> wanted = new LinkedHashMap<>();
            List.of(receivers).forEach(receiver -> wanted.put(receiver, max));
            return store.claim(app, holder, wanted, at(now), at(now + 60));
        }

        private List<String> claimIds(long holder, int now, int max) {
            return claim(holder, now, max, "ada").stream()
                    .map(each -> each.timer().id())
                    .toList();
        }

        private void settle(long holder, Settlement settlement) {
            assertThat(store.settle(app, holder, List.of(settlement))).isEmpty();
        }

        private List<String> dueReceivers(int now, int pageSize) {
            List<String> receivers = new ArrayList<>();
            Optional<Position> after = Optional.empty();
            do {
                DuePage page = store.due(app, at(now), after, pageSize);
                assertThat(page.receivers()).hasSizeLessThanOrEqualTo(pageSize);
                receivers.addAll(page.receivers());
                after = page.next();
            } while (after.isPresent());
            return receivers;
        }

        private boolean write(long stamp, Change... changes) {
            var change = new StateStore.Change(unique(), List.of(), List.of());
            return states.write(app, new Token(stamp, NODE, 1), change, List.of(changes), TIMEOUT);
        }

        private void openState(long stamp) {
            var _ = states.open(app, new Token(stamp, NODE, 1), TIMEOUT);
        }

        private Change putChange(Timer timer) {
            return new Change.Put(new Ref(NODE, 1, ++serial), app, timer);
        }

        private Change cancelChange(String id) {
            return new Change.Cancel(new Ref(NODE, 1, ++serial), app, id);
        }

        @Test
        void aQueueIsOrderedByDueTimeAndThenByTheOrderOfSetting() {
            put("reset", 2);
            put("z", 2);
            put("a", 2);
            put("first", 1);
            put("future", 9);
            put("reset", 2);

            assertThat(claimIds(ALPHA, 5, 10)).containsExactly("first", "z", "a", "reset");
        }

        @Test
        void aLeasedTimerBlocksItsReceiverButNoOtherUntilTheLeaseEnds() {
            Timer first = put("first", 0);
            put("second", 1);
            put("other", 1, "bob", "");
            assertThat(claimIds(ALPHA, 1, 1)).containsExactly("first");

            assertThat(claim(BETA, 60, 10, "ada", "bob"))
                    .extracting(each -> each.timer().id())
                    .containsExactly("other");
            assertThat(claim(BETA, 61, 1, "ada"))
                    .singleElement()
                    .extracting(Claimed::timer)
                    .usingRecursiveComparison()
                    .isEqualTo(first);
        }

        @Test
        void aHolderCanRepeatItsClaim() {
            put("first", 0);
            put("second", 0);

            assertThat(claimIds(ALPHA, 0, 1)).containsExactly("first");
            assertThat(claimIds(ALPHA, 1, 1)).containsExactly("first");
        }

        @Test
        void aTimerThatMayHaveBeenDeliveredStaysAheadOfOneThatIsSetInThePast() {
            put("claimed", 0);
            assertThat(claimIds(ALPHA, 0, 1)).hasSize(1);
            put("past", -100);

            assertThat(claimIds(BETA, 1, 10)).isEmpty();
            assertThat(claimIds(BETA, 60, 10)).containsExactly("claimed", "past");
        }

        @Test
        void aBackOffBlocksTheReceiverAndKeepsTheRetries() {
            Timer failing = put("failing", 0);
            put("second", 0);
            var retries = new Retries(3, 2, Optional.of(at(1)));
            assertThat(claimIds(ALPHA, 0, 1)).hasSize(1);

            settle(ALPHA, new Settlement.Released(failing, at(10), retries));

            assertThat(claimIds(ALPHA, 9, 10)).isEmpty();
            assertThat(claim(BETA, 10, 10, "ada")).extracting(Claimed::retries).containsExactly(retries, Retries.NONE);
        }

        @Test
        void aFormerHolderCanFinishATimerButNeitherReleaseNorFailIt() {
            Timer timer = put("t", 0);
            assertThat(claimIds(ALPHA, 0, 1)).hasSize(1);
            assertThat(claimIds(BETA, 60, 1)).hasSize(1);

            settle(ALPHA, new Settlement.Released(timer, at(0), Retries.NONE));
            settle(ALPHA, new Settlement.Failed(timer, Optional.empty(), at(61), 1, "late"));
            assertThat(claimIds(ALPHA, 61, 1)).isEmpty();
            assertThat(store.deadLetters(app, 0, 10)).isEmpty();

            settle(ALPHA, new Settlement.Delivered(timer, Optional.empty()));
            assertThat(store.dueAt(app, "t")).isEmpty();
        }

        @Test
        void aTimerThatIsReplacedDuringItsDeliveryStays() {
            Timer sent = put("t", 0);
            assertThat(claimIds(ALPHA, 0, 1)).hasSize(1);
            put("t", 5);

            settle(ALPHA, new Settlement.Delivered(sent, Optional.empty()));

            assertThat(claimIds(BETA, 5, 1)).containsExactly("t");
        }

        @Test
        void anUnchangedScheduleKeepsItsNextRunAndTakesTheNewRequest() {
            Timer first = put("t", 0, "ada", "hourly");
            Timer again = put("t", 3_600, "bob", "hourly");

            Timer claimed = claim(ALPHA, 0, 1, "bob").getFirst().timer();

            assertThat(claimed.requestId()).isEqualTo(first.requestId());
            assertThat(claimed.request()).isEqualTo(again.request());
            put("t", 7_200, "bob", "daily");
            assertThat(store.dueAt(app, "t")).contains(at(7_200));
        }

        @Test
        void aScheduleAdvancesOnceThoughItsSettlementIsRepeated() {
            Timer timer = put("t", 0, "ada", "hourly");
            assertThat(claimIds(ALPHA, 0, 1)).hasSize(1);
            var next = new NextRun(at(3_600), unique());

            settle(ALPHA, new Settlement.Delivered(timer, Optional.of(next)));
            settle(ALPHA, new Settlement.Delivered(timer, Optional.of(new NextRun(at(7_200), unique()))));

            assertThat(claimIds(ALPHA, 3_599, 1)).isEmpty();
            assertThat(claim(BETA, 3_600, 1, "ada").getFirst().timer().requestId())
                    .isEqualTo(next.requestId());
        }

        @Test
        void aScanPagesThroughTiesAndSkipsUnavailableTimers() {
            List.of("c", "a", "b").forEach(receiver -> put(receiver, 1, receiver, ""));
            put("early", 0, "early", "");
            put("late", 2, "late", "");
            put("future", 3, "future", "");
            put("leased", 0);
            assertThat(claimIds(ALPHA, 0, 1)).hasSize(1);

            assertThat(dueReceivers(2, 2)).containsExactly("early", "c", "a", "b", "late");
        }

        @Test
        void aScanFindsAReceiverBehindTheBacklogOfAnother() {
            openState(1);
            Change[] backlog = IntStream.range(0, 1_100)
                    .mapToObj(i -> putChange(timer("t" + i, 0, "ada", "")))
                    .toArray(Change[]::new);
            assertThat(write(1, backlog)).isTrue();
            put("other", 0, "bob", "");

            assertThat(dueReceivers(0, 10)).containsExactly("ada", "bob");
        }

        @Test
        void applicationsDoNotShareIdsOrReceivers() {
            store.put("", timer("t", 1, "ada", ""));
            store.put(app + "b", timer("t", 2, "ada", ""));
            assertThat(dueReceivers(5, 10)).isEmpty();
            put("t", 3);

            assertThat(claimIds(ALPHA, 5, 10)).hasSize(1);
            assertThat(store.cancel(app, "t")).isTrue();
            assertThat(store.cancel(app, "t")).isFalse();
            assertThat(store.dueAt("", "t")).contains(at(1));
            assertThat(store.dueAt(app + "b", "t")).contains(at(2));
        }

        private DeadLetter fail(Timer timer) {
            assertThat(claimIds(ALPHA, 0, 1)).containsExactly(timer.id());
            var failed = new Settlement.Failed(timer, Optional.empty(), at(1), 10, "broken");
            settle(ALPHA, failed);
            settle(ALPHA, failed);
            return store.deadLetters(app, 0, 10).getLast();
        }

        @Test
        void deadLettersOfOneIdAreAllKeptUntilTheyAreDiscarded() {
            Timer timer = put("t", 0);
            DeadLetter first = fail(timer);
            DeadLetter second = fail(put("t", 0));

            assertThat(first)
                    .usingRecursiveComparison()
                    .isEqualTo(new DeadLetter(first.number(), timer, at(1), 10, "broken"));
            assertThat(store.deadLetters(app, 0, 10)).hasSize(2);
            assertThat(store.deadLetters(app, 0, 1))
                    .extracting(DeadLetter::number)
                    .containsExactly(first.number());
            assertThat(store.deadLetters(app, first.number(), 10))
                    .extracting(DeadLetter::number)
                    .containsExactly(second.number());
            assertThat(store.discardDeadLetter(app + "b", first.number())).isFalse();
            assertThat(store.discardDeadLetter(app, first.number())).isTrue();
            assertThat(store.retryDeadLetter(app, first.number())).isFalse();
            assertThat(store.dueAt(app, "t")).isEmpty();
        }

        @Test
        void aRetriedDeadLetterKeepsItsRequestIdAndReplacesNoTimer() {
            DeadLetter first = fail(put("t", 0));
            DeadLetter second = fail(put("t", 0));

            assertThat(store.retryDeadLetter(app, first.number())).isTrue();
            assertThat(store.retryDeadLetter(app, second.number())).isTrue();

            List<Claimed> claimed = claim(ALPHA, 0, 10, "ada");
            assertThat(claimed)
                    .extracting(each -> each.timer().id())
                    .containsExactly("t", "dead-letter/" + second.number());
            assertThat(claimed.getFirst().timer().requestId())
                    .isEqualTo(first.timer().requestId());
            assertThat(store.deadLetters(app, 0, 10)).isEmpty();
        }

        @Test
        void theEffectsOfAWriteApplyInOrder() {
            put("kept", 0, "ada", "hourly");
            put("renewed", 0, "ada", "hourly");
            openState(1);

            assertThat(write(
                            1,
                            putChange(timer("gone", 1, "ada", "")),
                            cancelChange("gone"),
                            cancelChange("renewed"),
                            putChange(timer("renewed", 2, "ada", "hourly")),
                            putChange(timer("kept", 3, "ada", "hourly"))))
                    .isTrue();

            assertThat(store.dueAt(app, "gone")).isEmpty();
            assertThat(store.dueAt(app, "renewed")).contains(at(2));
            assertThat(store.dueAt(app, "kept")).contains(at(0));
        }

        @Test
        void aRepeatedWriteNeitherResurrectsNorCancelsATimer() {
            openState(1);
            Change[] changes = {putChange(timer("fired", 0, "ada", "")), cancelChange("set again")};
            assertThat(write(1, changes)).isTrue();
            assertThat(store.cancel(app, "fired")).isTrue();
            put("set again", 0);

            assertThat(write(1, changes)).isTrue();

            assertThat(claimIds(ALPHA, 0, 10)).containsExactly("set again");
        }

        @Test
        void aFencedWriteSetsNoTimer() {
            openState(1);
            openState(2);

            assertThat(write(1, putChange(timer("t", 0, "ada", "")))).isFalse();
            assertThat(store.dueAt(app, "t")).isEmpty();
        }

        @Test
        void anUnknownEffectIsRefusedForGood() {
            openState(1);
            var change = new StateStore.Change(unique(), List.of(), List.of());
            List<StateStore.Effect> effects = List.of(putChange(timer("t", 0, "ada", "")), new StateStore.Effect() {});

            assertThatThrownBy(() -> states.write(app, new Token(1, NODE, 1), change, effects, TIMEOUT))
                    .isInstanceOfSatisfying(
                            StateStoreException.class,
                            e -> assertThat(e.isTemporary()).isFalse());
            assertThat(store.dueAt(app, "t")).isEmpty();
        }
    }
}
