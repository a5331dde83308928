package dev.pando.club;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.pando.Outbox;
import dev.pando.Pando;
import dev.pando.SqlWork;
import dev.pando.postgres.PostgresServer;
import dev.pando.postgres.SharedPostgres;
import dev.pando.spring.test.AutoConfigurePandoDatabase;
import dev.pando.spring.test.PandoTest;
import dev.pando.tools.Poll;
import dev.pando.tools.Tools;
import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.hibernate.SessionFactory;
import org.hibernate.stat.Statistics;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.transaction.support.TransactionTemplate;

/// Writes and the outbox with Hibernate and Spring Data, on PostgreSQL.
@Tag("slow")
@PandoTest(
        properties = {
            "spring.autoconfigure.exclude=",
            "spring.flyway.enabled=false",
            "spring.datasource.hikari.maximum-pool-size=6",
            "spring.jpa.hibernate.ddl-auto=update",
            "spring.jpa.properties.hibernate.generate_statistics=true",
            "spring.jpa.properties.hibernate.cache.region.factory_class=dev.pando.club.MapCache"
        })
@AutoConfigurePandoDatabase
@Import(Reception.class)
@DirtiesContext
final class JpaTransactionsTest {

    @Autowired
    Pando pando;

    @Autowired
    Outbox outbox;

    @Autowired
    Reception reception;

    @Autowired
    Members members;

    @Autowired
    EntityManager entityManager;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    TransactionTemplate transactions;

    private final Journal journal = Journal.fresh();

    @BeforeAll
    static void needPostgres() {
        Tools.need(PostgresServer.programs().isPresent(), PostgresServer.MISSING);
    }

    @DynamicPropertySource
    static void database(DynamicPropertyRegistry properties) throws SQLException {
        String url = SharedPostgres.newDatabase();
        properties.add("spring.datasource.url", () -> url);
        properties.add("spring.datasource.username", () -> PostgresServer.USER);
    }

    @AfterEach
    void noSessionStaysOpen() {
        assertThat(statistics().getSessionCloseCount()).isEqualTo(statistics().getSessionOpenCount());
    }

    @Test
    void bothDirectionsCommitAndRollBackAsOne() {
        journal.write(pando, _ -> reception.join("ada", "ada@example.org"));
        assertThatThrownBy(() -> journal.write(pando, _ -> reception.join("eve", "ada@example.org")))
                .hasMessageContainingAll(journal.id(), "SQLState 23505");

        transactions.executeWithoutResult(transaction -> {
            reception.join("mal", "mal@example.org");
            outbox.send(journal, new Journal.Note("mal"));
            transaction.setRollbackOnly();
        });
        transactions.executeWithoutResult(_ -> {
            reception.join("bob", "bob@example.org");
            outbox.send(journal, new Journal.Note("bob"));
        });

        Poll.untilEqual("the notes", List.of("written", "bob"), () -> journal.notes(pando));
        assertThat(members.findAll())
                .map(member -> member.id)
                .contains("ada", "bob")
                .doesNotContain("eve", "mal");
        assertThat(reception.heardOf("ada")).containsExactly("ada committed");
        assertThat(reception.heardOf("eve")).containsExactly("eve rolled back");
    }

    @Test
    void aWriteCommitsWhileCallersHoldAllConnections(@Autowired HikariDataSource pool) {
        var exhausted = new CompletableFuture<Boolean>().orTimeout(1, TimeUnit.MINUTES);
        var written = new CompletableFuture<Boolean>().orTimeout(1, TimeUnit.MINUTES);
        var holders = new AtomicInteger();
        var writers = new AtomicInteger();
        Runnable caller = () -> transactions.executeWithoutResult(_ -> {
            String id = "caller" + holders.incrementAndGet();
            exhausted.join();
            Journal.fresh().write(pando, _ -> members.save(new Member(id, id)));
            writers.incrementAndGet();
            written.join();
        });
        var callers = Stream.generate(() -> CompletableFuture.runAsync(caller, Thread::startVirtualThread))
                .limit(2L * pool.getMaximumPoolSize())
                .toList();

        Poll.until(() ->
                holders.get() > 0 && pool.getHikariPoolMXBean().getActiveConnections() == pool.getMaximumPoolSize());
        exhausted.complete(true);
        Poll.until("each holder of a connection has written", () -> writers.get() == holders.get());
        assertThat(pool.getHikariPoolMXBean().getThreadsAwaitingConnection()).isPositive();
        written.complete(true);

        callers.forEach(CompletableFuture::join);
        assertThat(members.findAll())
                .filteredOn(member -> member.id.startsWith("caller"))
                .hasSameSizeAs(callers);
    }

    @Test
    void allKindsOfDataAccessShareTheTransactionOfTheWrite(@Autowired Visits visits) {
        jdbc.sql("create table visit (id bigserial primary key, guest text)").update();
        SqlWork visit = _ -> {
            entityManager.persist(new Member("guest", "guest"));
            visits.save(new Visits.Visit(null, "by repository"));
            jdbc.sql("insert into visit (guest) values ('by client')").update();
            outbox.send(journal, new Journal.Note("visited"));
        };

        assertThatThrownBy(() -> journal.write(pando, visit, _ -> fail())).hasMessageContaining("refused");
        journal.write(pando, visit);

        assertThat(visits.count()).isEqualTo(2);
        assertThat(members.existsById("guest")).isTrue();
        Poll.untilEqual("the notes", List.of("written", "visited"), () -> journal.notes(pando));
    }

    @Test
    void rollbackOnlyFailsTheRequest() {
        assertThatThrownBy(() ->
                        journal.write(pando, _ -> transactions.executeWithoutResult(inner -> inner.setRollbackOnly())))
                .hasMessageContaining("rollback-only");
        assertThat(journal.notes(pando)).isEmpty();
    }

    @Test
    void aRetryAfterADeadlockHasANewSessionAndNotifiesOfOneCommit() {
        var first = new AtomicBoolean(true);

        journal.write(pando, _ -> {
            reception.join("twice", "twice");
            members.flush();
            if (first.getAndSet(false)) {
                jdbc.sql("do 'begin raise deadlock_detected; end'").update();
            }
        });

        assertThat(reception.heardOf("twice")).containsExactly("twice rolled back", "twice committed");
    }

    @Test
    void theSecondLevelCacheHasOnlyCommittedRows() {
        members.save(new Member("cached", "old"));
        SqlWork change = _ -> member("cached").email = "new";
        SqlWork insert = _ -> members.save(new Member("phantom", "phantom"));

        assertThatThrownBy(() -> journal.write(pando, change, insert, _ -> {
                    assertThat(member("cached").email).isEqualTo("new");
                    assertThat(members.findById("phantom")).isPresent();
                    fail();
                }))
                .hasMessageContaining("refused");
        assertThat(members.findById("phantom")).isEmpty();
        assertThat(member("cached").email).isEqualTo("old");

        journal.write(pando, change);
        long hits = statistics().getSecondLevelCacheHitCount();
        Poll.until("the row is cached again", Duration.ofSeconds(10), () -> {
            assertThat(member("cached").email).isEqualTo("new");
            return statistics().getSecondLevelCacheHitCount() > hits;
        });
    }

    @Test
    void hibernatesWorkAfterTheFlushCommitsToo() {
        members.save(new Member("locked", "locked"));

        journal.write(pando, _ -> entityManager.lock(member("locked"), LockModeType.OPTIMISTIC_FORCE_INCREMENT));

        assertThat(jdbc.sql("select version from member where id = 'locked'")
                        .query()
                        .singleValue())
                .isEqualTo(1);
    }

    private Member member(String id) {
        return members.findById(id).orElseThrow();
    }

    private Statistics statistics() {
        return entityManager
                .getEntityManagerFactory()
                .unwrap(SessionFactory.class)
                .getStatistics();
    }

    private static void fail() {
        throw new IllegalStateException("refused");
    }
}
