package dev.pando.club;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pando.Ask;
import dev.pando.Outbox;
import dev.pando.Pando;
import dev.pando.RegionalEntity;
import dev.pando.SqlWork;
import dev.pando.core.Self;
import dev.pando.core.Step;
import dev.pando.spring.internal.PandoLifecycle;
import dev.pando.tools.Poll;
import jakarta.persistence.EntityManager;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/// Whole applications with JPA on SQLite, as the guide sets them up.
@Tag("slow")
final class DataSourcesTest {

    @TempDir
    private Path folder;

    private final Journal journal = Journal.fresh();

    @Test
    void transactionsThatReadAndThenWriteCommitWhileEntitiesChange() {
        try (var club = start(_ -> {}, "spring.datasource.url=" + url("app.db"))) {
            Pando pando = club.getBean(Pando.class);
            Members members = club.getBean(Members.class);
            TransactionTemplate transactions = club.getBean(TransactionTemplate.class);
            Runnable addNext = () -> members.save(new Member("m" + members.count(), "m" + members.count()));

            var entities = CompletableFuture.runAsync(
                    () -> IntStream.range(0, 40).forEach(_ -> journal.write(pando, _ -> addNext.run())),
                    Thread::startVirtualThread);
            IntStream.range(0, 40).forEach(_ -> transactions.executeWithoutResult(_ -> addNext.run()));

            assertThat(entities).succeedsWithin(Duration.ofMinutes(1));
            transactions.executeWithoutResult(_ -> {
                assertThat(members.count()).isEqualTo(80);
                assertThatThrownBy(() -> journal.write(pando)).hasMessageContaining("outbox");
            });
        }
    }

    @Test
    void wrappersAndEqualPoolsJoinButAnotherDatabaseIsRefused() {
        Consumer<GenericApplicationContext> sources = beans -> {
            beans.registerBean("app", DataSource.class, () -> pool("app.db"), bean -> bean.setPrimary(true));
            beans.registerBean("own", DataSource.class, () -> pool("pando.db"));
            beans.registerBean("twin", DataSource.class, () -> pool("pando.db"));
            beans.registerBean(
                    "wrapped",
                    DataSource.class,
                    () -> new TransactionAwareDataSourceProxy(
                            new LazyConnectionDataSourceProxy(beans.getBean("own", DataSource.class))));
        };
        try (var club = start(sources, "pando.data-source=own")) {
            Pando pando = club.getBean(Pando.class);
            JdbcClient twin = JdbcClient.create(club.getBean("twin", DataSource.class));

            journal.write(pando, connection -> {
                connection.createStatement().execute("create table uncommitted (n int)");
                twin.sql("insert into uncommitted values (1)").update();
                try (Connection wrapped =
                        club.getBean("wrapped", DataSource.class).getConnection()) {
                    wrapped.createStatement().execute("insert into uncommitted values (2)");
                }
            });

            assertThatThrownBy(() -> journal.write(
                            pando, _ -> club.getBean(Members.class).save(new Member("a", "a"))))
                    .hasMessageContaining("'entityManagerFactory' cannot join a write");
            assertThatThrownBy(() -> journal.write(
                            pando,
                            _ -> club.getBean(JdbcClient.class)
                                    .sql("delete from member")
                                    .update()))
                    .hasMessageContaining("'app' cannot join a write");
            club.getBean(TransactionTemplate.class).executeWithoutResult(_ -> {
                // This binds a connection to Pando's database, but outside the transaction.
                assertThat(twin.sql("select n from uncommitted").query().singleColumn())
                        .containsExactly(1, 2);
                assertThatThrownBy(() -> club.getBean(Outbox.class).send(journal, new Journal.Note("lost")))
                        .hasMessageContainingAll("app.db", "pando.db");
            });
        }
    }

    private static final ScopedValue<String> TENANT = ScopedValue.newInstance();

    @Test
    void aWriteThatSelectsAnotherTenantsDatabaseIsRefusedOnEachPath() {
        var router = new AbstractRoutingDataSource() {
            @Override
            protected Object determineCurrentLookupKey() {
                return TENANT.orElse("north");
            }
        };
        Consumer<GenericApplicationContext> tenants = beans -> {
            beans.registerBean("north", DataSource.class, () -> pool("north.db"));
            beans.registerBean(
                    "router",
                    DataSource.class,
                    () -> {
                        router.setTargetDataSources(Map.of("north", beans.getBean("north"), "south", pool("south.db")));
                        return router;
                    },
                    bean -> bean.setPrimary(true));
        };
        try (var club = start(tenants)) {
            Pando pando = club.getBean(Pando.class);
            List<SqlWork> paths = List.of(
                    _ -> club.getBean(EntityManager.class).persist(new Member("a", "a")),
                    _ -> club.getBean(JdbcClient.class)
                            .sql("delete from member")
                            .update(),
                    connection -> connection.createStatement().execute("delete from member"));
            for (SqlWork path : paths) {
                assertThatThrownBy(() -> journal.write(pando, as("south", path)))
                        .hasMessageContaining("has selected another target");
                journal.write(pando, as("north", path));
            }
        }
    }

    private static SqlWork as(String tenant, SqlWork work) {
        return connection -> ScopedValue.where(TENANT, tenant).call(() -> {
            work.run(connection);
            return true;
        });
    }

    @Test
    void aMessageFromAfterCommitArrivesAlsoIfThePoolHasNoAutoCommit() {
        try (var club = start(
                _ -> {}, "spring.datasource.url=" + url("app.db"), "spring.datasource.hikari.auto-commit=false")) {
            var late = new TransactionSynchronization() {
                @Override
                public void afterCommit() {
                    club.getBean(Outbox.class).send(journal, new Journal.Note("late"));
                }
            };

            club.getBean(TransactionTemplate.class)
                    .executeWithoutResult(_ -> TransactionSynchronizationManager.registerSynchronization(late));

            Poll.untilEqual("the notes", List.of("late"), () -> journal.notes(club.getBean(Pando.class)));
        }
    }

    record Branch(String region, String id) implements RegionalEntity<Branch.Enrol, Long> {
        record Enrol(String member) implements Ask<Branch, Void> {}

        @Override
        public Long init() {
            return 0L;
        }

        @Override
        public Step<Long> handle(Enrol enrol, Long count) {
            effects().write(_ -> Self.resource(Members.class).save(new Member(enrol.member(), enrol.member())));
            return Step.reply(enrol, count + 1);
        }
    }

    /// Writes at the first and the last moment at which entities run.
    record Doorman(Pando pando, AtomicBoolean opened) implements SmartLifecycle {
        @Override
        public void start() {
            opened.set(true);
            pando.call(new Branch("eu", "a"), new Branch.Enrol("first"));
        }

        @Override
        public void stop() {
            opened.set(false);
            pando.call(new Branch("eu", "a"), new Branch.Enrol("last"));
        }

        @Override
        public boolean isRunning() {
            return opened.get();
        }

        @Override
        public int getPhase() {
            return PandoLifecycle.PHASE + 1;
        }
    }

    @Test
    void aRegionalEntityUsesTheRepositoriesOfItsRegionFromStartUpToShutdown() {
        Consumer<GenericApplicationContext> regional = beans -> {
            beans.registerBean("eu", DataSource.class, () -> pool("eu.db"), bean -> bean.setPrimary(true));
            beans.registerBean("shared", DataSource.class, () -> pool("shared.db"));
            beans.registerBean(Doorman.class, () -> new Doorman(beans.getBean(Pando.class), new AtomicBoolean()));
        };
        try (var club =
                start(regional, "pando.region=eu", "pando.data-source=shared", "pando.regional-data-source=eu")) {
            assertThatThrownBy(() -> journal.write(
                            club.getBean(Pando.class),
                            _ -> club.getBean(Members.class).count()))
                    .hasMessageContaining("cannot join a write");
        }

        JdbcClient eu = JdbcClient.create(new DriverManagerDataSource(url("eu.db")));
        assertThat(eu.sql("select id from member").query().singleColumn()).containsOnly("first", "last");
    }

    private static ConfigurableApplicationContext start(
            Consumer<GenericApplicationContext> beans, String... properties) {
        return new SpringApplicationBuilder(Club.class)
                .web(WebApplicationType.NONE)
                .registerShutdownHook(false)
                .properties(properties)
                .initializers(context -> beans.accept((GenericApplicationContext) context))
                .run(
                        "--pando.sqlite.immediate-transactions=true",
                        "--spring.autoconfigure.exclude=",
                        "--spring.data.jdbc.repositories.enabled=false",
                        "--spring.jpa.hibernate.ddl-auto=update");
    }

    private DataSource pool(String file) {
        return DataSourceBuilder.create().url(url(file)).build();
    }

    private String url(String file) {
        return "jdbc:sqlite:" + folder.resolve(file);
    }
}
