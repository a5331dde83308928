package dev.pando;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pando.core.Step;
import dev.pando.core.wire.RemovedFields;
import dev.pando.core.wire.StateMigration;
import dev.pando.core.wire.WireDefault;
import dev.pando.core.wire.WireName;
import dev.pando.entities.internal.upgrade.Builds;
import dev.pando.postgres.PostgresServer;
import dev.pando.testkit.FreePorts;
import dev.pando.tools.Jdbc;
import dev.pando.tools.Logs;
import dev.pando.tools.Tools;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;
import org.slf4j.event.Level;

/// Successive builds start on one real database. Each interface holds one build.
@Timeout(120)
@SuppressWarnings("SameNameButDifferent") // successive builds have the same names
@Tag("slow")
final class StartCheckTest {

    private static final AtomicInteger statesBuilt = new AtomicInteger();

    interface First {
        record Account(String id) implements Entity<Account.Add, Account.State> {
            record State(long cents) {
                State {
                    statesBuilt.incrementAndGet();
                }
            }

            record Add(long n) implements Ask<Account, Long> {}

            @Override
            public State init() {
                return new State(0);
            }

            @Override
            public Step<State> handle(Add add, State state) {
                return Step.reply(add, state.cents() + add.n(), new State(state.cents() + add.n()));
            }
        }
    }

    interface Extended {
        record Account(String id) implements Entity<Account.Add, Account.State> {
            record State(long cents, @WireDefault("EUR") String currency) {
                State {
                    statesBuilt.incrementAndGet();
                }
            }

            record Add(long n) implements Ask<Account, Long> {}

            @Override
            public State init() {
                return new State(0, "EUR");
            }

            @Override
            public Step<State> handle(Add add, State state) {
                return Step.reply(add, state.cents() + add.n(), new State(state.cents() + add.n(), "EUR"));
            }
        }
    }

    interface Renamed {
        record Account(String id) implements Entity<Account.Add, Account.State> {
            record State(long balance) {
                State {
                    statesBuilt.incrementAndGet();
                }
            }

            record Add(long n) implements Ask<Account, Long> {}

            @Override
            public State init() {
                return new State(0);
            }

            @Override
            public Step<State> handle(Add add, State state) {
                return Step.reply(add, state.balance() + add.n(), new State(state.balance() + add.n()));
            }
        }
    }

    interface Removed {
        record Account(String id) implements Entity<Account.Add, Account.State> {
            @RemovedFields("cents")
            record State() {}

            record Add(long n) implements Ask<Account, Long> {}

            @Override
            public State init() {
                return new State();
            }

            @Override
            public Step<State> handle(Add add, State state) {
                return Step.reply(add, 0L, state);
            }
        }
    }

    interface Broken {
        record Account(String id) implements Entity<Account.Add, Account.State> {
            record State(long balance) {
                State {
                    statesBuilt.incrementAndGet();
                }
            }

            record Add(long n) implements Ask<Account, Long> {}

            @WireName("Account$State")
            record Former(long cents) {}

            @Override
            public List<StateMigration<State>> migrations() {
                return List.of(StateMigration.from(
                        Former.class, old -> new State(Math.divideExact(1, old.cents() - 500))));
            }

            @Override
            public State init() {
                return new State(0);
            }

            @Override
            public Step<State> handle(Add add, State state) {
                return Step.reply(add, state.balance() + add.n(), new State(state.balance() + add.n()));
            }
        }
    }

    record Purse(String id) implements Entity<Purse.Deposit, Purse.Content> {
        record Content(long cents) {}

        record Deposit(long n) {}

        @Override
        public Content init() {
            return new Content(0);
        }

        @Override
        public Step<Content> handle(Deposit deposit, Content state) {
            return Step.noReply(new Content(state.cents() + deposit.n()));
        }
    }

    record Note(String id) implements Entity<Note.Write, String> {
        record Write(String text) implements Ask<Note, Void> {}

        @Override
        public String init() {
            return "";
        }

        @Override
        public Step<String> handle(Write write, String state) {
            return Step.reply(write, write.text());
        }
    }

    @TempDir
    Path folder;

    private static Pando.Builder builder(Class<?>... kinds) {
        return Pando.builder(kinds).shards(4).shutdownHook(false);
    }

    private static void deposit(Pando started) {
        try (Pando pando = started) {
            assertThat(pando.call(new First.Account("ada"), new First.Account.Add(500)))
                    .isEqualTo(500);
        }
    }

    @Test
    void onlyABreakingChangeOrANewMigrationReadsStates() {
        deposit(builder(First.Account.class).start(folder));
        statesBuilt.set(0);

        builder(Extended.Account.class).start(folder).close();
        builder(First.Account.class).start(folder).close();
        assertThat(statesBuilt).hasValue(0);

        assertThatThrownBy(() -> builder(Renamed.Account.class).start(folder))
                .isInstanceOf(IncompatibleTypesException.class)
                .hasMessageStartingWith(
                        "Account.State has lost `cents` and gained `balance`. Stored states have `cents`, such as"
                            + " Account/ada. If its unit has changed, add a migration to `migrations()`. If you have"
                            + " renamed it, write `@WireName(\"cents\")` on `balance`, which then gets the values of"
                            + " `cents`. Otherwise write `@RemovedFields(\"cents\")` on the record, which erases its"
                            + " values. If it belongs to another branch or a later build, add the field to this build,"
                            + " which keeps them.\n"
                            + "To reset a development database");
        assertThat(statesBuilt).hasValue(1);
        assertThatThrownBy(() -> builder(Renamed.Account.class).check(folder), "a refused build stays unknown")
                .isInstanceOf(IncompatibleTypesException.class);
        assertThatThrownBy(() -> builder(Broken.Account.class).check(folder))
                .hasMessageContainingAll("migration that fails", "Account/ada", "ArithmeticException");
    }

    @Test
    @Tag("quick")
    void aKindThatIsRenamedWithItsTypesIsRefusedAlsoAfterARollback() {
        builder(Note.class).start(folder).close();
        deposit(builder(Note.class, First.Account.class).start(folder));
        builder(Note.class).start(folder).close();

        assertThatThrownBy(() -> builder(Note.class, Purse.class).check(folder))
                .hasMessageContaining("Account\")` on ");
    }

    @Test
    void aRenameIsRefusedAfterAProgramWithFewerKindsAndBothRemediesOfASecondProgramWork() {
        deposit(builder(Note.class, First.Account.class).start(folder));
        builder(Note.class).start(folder).close();

        assertThatThrownBy(() -> builder(Purse.class).start(folder))
                .hasMessageContainingAll("`builder.name(…)`", "add that class to its entities");

        builder(Purse.class).name("purses").start(folder).close();
        builder(Purse.class, First.Account.class).start(folder).close();
        assertThat(builder(Purse.class).check(folder)).isEmpty();
    }

    @Test
    void aFormerBuildRunsAKindThatItsConfigurationStillRetires() {
        deposit(builder(Note.class, First.Account.class).start(folder));
        builder(Note.class).retire("Account").start(folder).close();

        try (Pando former =
                builder(Note.class, First.Account.class).retire("Account").start(folder)) {
            assertThat(former.call(new First.Account("ada"), new First.Account.Add(1)))
                    .isEqualTo(501);
        }
    }

    @Test
    void aNewBuildWithAnEarlierKindStartsAndWarnsOfRemovedValuesThatReturn() {
        deposit(builder(First.Account.class).start(folder));
        builder(Removed.Account.class).start(folder).close();
        Pando.Builder third = builder(First.Account.class, Note.class);
        List<String> warnings = third.check(folder);

        assertThat(warnings).singleElement().asString().contains("has `cents` again", "@WireName(\"cents2\")");
        try (Logs logs = Logs.capture(Level.WARN, Builds.class)) {
            third.start(folder).close();
            assertThat(logs.messages()).containsAll(warnings);
        }
        assertThat(third.check(folder)).isEmpty();
    }

    @Test
    void aSecondProgramWithStoredEntitiesIsNotAdvisedToChangeItsName() {
        deposit(builder(First.Account.class).start(folder));
        try (Pando second = builder(Note.class).start(folder)) {
            second.call(new Note("a"), new Note.Write("kept"));
        }

        assertThatThrownBy(() -> builder(Note.class, Purse.class).check(folder))
                .hasMessageContaining("add that class to its entities")
                .hasMessageNotContaining("builder.name");
        assertThat(builder(Note.class, Purse.class, First.Account.class).check(folder))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"# builds 3\nformat 1\n", "# builds 2\nformat 2\n"})
    void aLogWithTheRulesOfALaterReleaseIsRefused(String manifest) throws Exception {
        builder(Note.class).start(folder).close();
        Jdbc.execute(
                () -> DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("pando.db")),
                "insert into pando_entity_build select cluster, 2, 'later', cast('" + manifest
                        + "' as blob) from pando_entity_build");

        assertThatThrownBy(() -> builder(Note.class).start(folder))
                .isInstanceOf(IncompatibleTypesException.class)
                .hasMessageContaining("rules that this release does not know");
    }

    @Test
    void aKindThatVanishesWhileADifferentOneAppearsGetsAWarning() {
        deposit(builder(First.Account.class).start(folder));

        assertThat(builder(Note.class).check(folder))
                .singleElement()
                .asString()
                .contains("Account is missing", "Note is new", "@WireName");
    }

    @Test
    void theCheckCreatesNoDatabaseAndSaysThatItHasComparedNothing() {
        assertThat(builder(First.Account.class).check(folder))
                .singleElement()
                .asString()
                .contains("nothing was compared");
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void theCheckNeedsOnlyTheRightToRead() throws Exception {
        Tools.need(PostgresServer.programs().isPresent(), PostgresServer.MISSING);
        try (var server = PostgresServer.create(
                PostgresServer.programs().orElseThrow(),
                folder,
                FreePorts.take(1).getFirst(),
                "fsync=off")) {
            server.start();
            DataSource owner = connect(server, PostgresServer.USER);
            DataSource pipeline = connect(server, "pipeline");
            try (Connection connection = owner.getConnection();
                    var sql = connection.createStatement()) {
                sql.execute("create schema shop; create user pipeline in role pg_read_all_data;"
                        + " alter user pipeline set default_transaction_read_only = on");
            }
            assertThat(builder(First.Account.class).schema("shop").check(pipeline))
                    .hasSize(1);
            deposit(builder(First.Account.class).schema("shop").start(owner));

            assertThat(builder(Extended.Account.class).schema("shop").check(pipeline))
                    .isEmpty();
            assertThatThrownBy(
                            () -> builder(Renamed.Account.class).schema("shop").check(pipeline))
                    .hasMessageContaining("Account/ada");
        }
    }

    private static DataSource connect(PostgresServer server, String user) {
        var source = new PGSimpleDataSource();
        source.setUrl(server.url(PostgresServer.USER) + "?user=" + user);
        return source;
    }
}
