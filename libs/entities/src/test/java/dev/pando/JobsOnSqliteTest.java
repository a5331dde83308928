package dev.pando;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pando.core.Self;
import dev.pando.core.Step;
import dev.pando.core.wire.StateMigration;
import dev.pando.core.wire.WireName;
import dev.pando.sql.SqliteDatabase;
import dev.pando.sql.internal.jdbc.Proxies;
import dev.pando.sql.internal.jdbc.Sql;
import dev.pando.tools.Poll;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.time.Period;
import java.util.Currency;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
@Tag("slow")
final class JobsOnSqliteTest {

    record Subscription(String id) implements Entity<Subscription.Request, Subscription.State> {
        enum Status {
            NONE,
            CHARGING,
            PAID,
            IN_DOUBT
        }

        record Plan(
                Currency currency, Period period, @Nullable String coupon) {}

        record State(Status status, @Nullable Plan plan) {}

        sealed interface Request {}

        record Subscribe(@Nullable Plan plan) implements Request, Ask<Subscription, Void> {}

        record Charged(Status status) implements Request {}

        record Charge() implements Job<Charged> {
            @Override
            public Charged run(String id) throws Exception {
                Self.resource(Provider.class).charge();
                return new Charged(Status.PAID);
            }

            @Override
            public Charged failed(String error) {
                return new Charged(Status.IN_DOUBT);
            }
        }

        @Override
        public State init() {
            return new State(Status.NONE, null);
        }

        @Override
        public Step<State> handle(Request request, State state) {
            return switch (request) {
                case Subscribe subscribe -> {
                    if (subscribe.plan() == null) {
                        throw new RefusedException("no plan");
                    }
                    effects().start(new Charge());
                    yield Step.reply(subscribe, new State(Status.CHARGING, subscribe.plan()));
                }
                case Charged(Status status) -> Step.noReply(new State(status, state.plan()));
            };
        }
    }

    interface Provider {
        void charge() throws Exception;
    }

    private static final Subscription ADA = new Subscription("ada");
    private static final Subscription.Plan PLAN =
            new Subscription.Plan(Currency.getInstance("EUR"), Period.ofMonths(1), null);

    @TempDir
    private Path folder;

    private Pando start(UnaryOperator<JobOptions> options, Provider provider) {
        return Pando.builder(Subscription.class)
                .attempts(1)
                .job(Subscription.Charge.class, options)
                .resource(provider)
                .start(folder);
    }

    private static void assertSubscriptionIsPaid(Pando pando) {
        pando.call(ADA, new Subscription.Subscribe(PLAN));
        assertThat(pando.awaitState(
                        ADA, state -> state.status() != Subscription.Status.CHARGING, Duration.ofSeconds(50)))
                .contains(new Subscription.State(Subscription.Status.PAID, PLAN));
    }

    @Test
    void refusalsNullsRatesAndPostponementsWorkTogether() {
        var requests = new AtomicInteger();
        Provider busy = () -> {
            if (requests.incrementAndGet() < 3) {
                throw new RetryLaterException(Duration.ofMillis(200));
            }
        };
        try (Pando pando = start(options -> options.rate(10, Duration.ofSeconds(1)), busy)) {
            assertThatThrownBy(() -> pando.call(ADA, new Subscription.Subscribe(null)))
                    .isInstanceOf(RefusedException.class)
                    .hasMessage("no plan");
            assertSubscriptionIsPaid(pando);
            assertThat(requests).hasValue(3);
        }
    }

    @Test
    @Tag("thorough")
    void aLimitedJobMayLockTheDatabaseForLongerThanItsClaimLastsAlsoBesideAnotherNode() {
        Provider locking = () -> {
            try (Connection connection = Pando.current().dataSource().getConnection()) {
                connection.setAutoCommit(false);
                Sql.execute(connection, "create table imports (line text)");
                Thread.sleep(Duration.ofSeconds(14));
                connection.commit();
            }
            // The other node could now release the claim.
            Thread.sleep(Duration.ofSeconds(3));
        };
        try (Pando pando = start(options -> options.concurrency(1), locking);
                var _ = start(options -> options.concurrency(1), locking)) {
            assertSubscriptionIsPaid(pando);
        }
    }

    @Test
    void closeWaitsForARunningSurvey() throws Exception {
        var begun = new CountDownLatch(1);
        var ended = new AtomicBoolean();
        Proxies.Interceptor slowSurvey = call -> {
            if (call.arguments().toString().contains("pando_entity_gate") && begun.getCount() > 0) {
                begun.countDown();
                Thread.sleep(Duration.ofMillis(500));
                ended.set(true);
            }
            return call.proceed();
        };
        DataSource source = Proxies.of(DataSource.class, SqliteDatabase.at(folder.resolve("pando.db")), call -> {
            Object result = call.proceed();
            return result instanceof Connection ? Proxies.of(Connection.class, result, slowSurvey) : result;
        });

        try (var _ = Pando.start(source, Subscription.class)) {
            begun.await();
        }

        assertThat(ended).isTrue();
    }

    record Shop() implements Entity<Shop.Send, Boolean> {
        record Send() implements Ask<Shop, Void> {}

        record Mail() implements Action {
            @Override
            public void run(String id) {}
        }

        record Fax() implements Action {
            @Override
            public void run(String id) {}
        }

        @Override
        public Boolean init() {
            return true;
        }

        @Override
        public Step<Boolean> handle(Shop.Send send, Boolean state) {
            effects().perform(new Shop.Mail());
            effects().perform(new Fax());
            return Step.reply(send, state);
        }
    }

    /// The next build of [Shop], whose faxes become mails.
    @WireName("Shop")
    record Store() implements Entity<Store.Send, Boolean> {
        record Send() implements Ask<Store, Void> {}

        record Mail() implements Action {
            @Override
            public void run(String id) {}
        }

        @WireName("Shop$Fax")
        record FormerFax() {}

        @Override
        public List<StateMigration<?>> messageMigrations() {
            return List.of(StateMigration.from(FormerFax.class, _ -> new Store.Mail()));
        }

        @Override
        public Boolean init() {
            return true;
        }

        @Override
        public Step<Boolean> handle(Store.Send send, Boolean state) {
            return Step.reply(send, state);
        }
    }

    @Test
    void aPauseSurvivesARenameAndHoldsTheJobsThatAMigrationGivesToItsClass() {
        try (Pando former = Pando.start(folder, Shop.class)) {
            List.of(Shop.Mail.class, Shop.Fax.class).forEach(former::pauseJobs);
            former.call(new Shop(), new Shop.Send());
        }
        try (Pando pando = Pando.start(folder, Store.class)) {
            pando.resumeJobs(Store.FormerFax.class);
            Poll.eventually(() -> assertThat(pando.inspect(new Store()).items())
                    .hasSize(2)
                    .allMatch(item -> item.reason().contains("paused")));
            Poll.until(() -> pando.runtime().inspector().waitingJobClasses().contains("JobsOnSqliteTest$Store$Mail"));

            pando.resumeJobs(Store.Mail.class);
            Poll.until(() -> pando.inspect(new Store()).items().isEmpty());
        }
    }
}
