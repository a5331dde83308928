package dev.pando;

import static dev.pando.Shop.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pando.Shop.Customer;
import dev.pando.entities.internal.base.Problems;
import dev.pando.sql.internal.entities.EntityStore;
import dev.pando.sql.internal.jdbc.Product;
import dev.pando.tools.Jdbc;
import dev.pando.tools.Poll;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Requests that wait for the same lock do not affect each other.
@Tag("slow")
@Timeout(180)
@Execution(ExecutionMode.CONCURRENT)
final class LockWaitTest {
    private static final String COUNT_UP = "update customers set email = email || '+'";
    private static final int REQUESTS = 24;

    @TempDir
    private Path folder;

    @Test
    void codeAtOneLockNeverSharesATransaction() throws Exception {
        try (var shop = new Shop(Product.POSTGRES, folder)) {
            var calls = callBehindLock(shop, _ -> lent -> {
                run(lent, "insert into audit values (txid_current())");
                shop.pando.outbox(lent).send(new Customer("other"), new Customer.Count());
            });

            assertThat(calls).allMatch(call -> call.join() == 1);
            assertThat(Set.copyOf(shop.audit())).hasSize(REQUESTS);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "select from customers for update | select from customers for share | a row of customers",
                "lock table audit | select from audit | the table audit",
                "select pg_advisory_xact_lock(7) | select pg_advisory_xact_lock_shared(7) | the advisory lock 7"
            })
    void healthNamesTheLockAndThePool(String lock, String write, String name) throws Exception {
        try (var shop = new Shop(Product.POSTGRES, folder);
                Connection locker = lock(shop, lock)) {
            var call = callAsync(shop, 0, shop.write(lent -> run(lent, write)));

            Poll.until(
                    "health names both",
                    () -> problems(shop).stream()
                            .anyMatch(problem -> problem.contains(name + ".")
                                    && problem.matches(".*the pool of \\d+ lets \\d wait.*")));
            locker.rollback();
            assertThat(call.join()).isOne();
        }
    }

    @Test
    void moreWritesWaitAndCommitAtOnceThanTheStoredFormatHasLanes() throws Exception {
        int writes = 11;
        var passed = new CountDownLatch(writes);
        var allPassed = new CompletableFuture<Void>();
        try (var shop = new Shop(Product.POSTGRES, folder, pool -> {
            pool.setMaximumPoolSize(32);
            pool.setMinimumIdle(0);
        })) {
            Customer.Change change = shop.write(lent -> {
                // Stands for a busy lock, which no short attempt gets.
                run(
                        lent,
                        "do $$ begin if current_setting('lock_timeout')::interval < '1 s'"
                                + " then raise lock_not_available; end if; end $$");
                passed.countDown();
                allPassed.join();
            });
            var calls = IntStream.range(0, writes)
                    .mapToObj(i -> callAsync(shop, i, change))
                    .toList();
            Poll.untilEqual("the writes without a connection", 0L, passed::getCount);
            allPassed.complete(null);

            assertThat(calls).allMatch(call -> call.join() == 1);
            assertThat(Jdbc.number(shop::connect, "select max(holder) - min(holder) from pando_entity_counter"))
                    .isLessThanOrEqualTo(EntityStore.Holder.LANE_MAX);
        } finally {
            allPassed.complete(null);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDeferredConstraintRefusesOnlyItsOwnRequestAndTheOthersStillShare(boolean hasImmediateConstraint)
            throws Exception {
        try (var shop = new Shop(Product.POSTGRES, folder);
                Connection locker = lock(shop, COUNT_UP)) {
            shop.execute(
                    "create table parents (id int primary key)",
                    hasImmediateConstraint ? "create table ranks (id int unique deferrable)" : "",
                    "create table children (id int references parents initially deferred)");
            var calls = IntStream.range(0, REQUESTS)
                    .mapToObj(i -> callAsync(shop, i, shop.change(effects -> {
                        effects.write(COUNT_UP);
                        effects.write("insert into children values (?)", i % 6 == 5 ? -1 : i);
                        effects.write("insert into parents values (?)", i);
                        effects.write("insert into audit values (txid_current())");
                    })))
                    .toList();
            Poll.untilEqual(
                    "the blocked requests", REQUESTS, () -> problems(shop).size());
            locker.rollback();

            for (int i = 0; i < REQUESTS; i++) {
                if (i % 6 == 5) {
                    assertThatThrownBy(calls.get(i)::join).hasMessageContaining("SQLState 23503");
                } else {
                    assertThat(calls.get(i).join()).isOne();
                }
            }
            assertThat(shop.audit()).hasSize(20);
            assertThat(Set.copyOf(shop.audit())).hasSizeLessThan(15);
        }
    }

    @Test
    void theSearchForARefusedRequestRunsEachDeferredTriggerOnce() throws Exception {
        try (var shop = new Shop(Product.POSTGRES, folder);
                Connection locker = lock(shop, COUNT_UP)) {
            // Sequences also count what is rolled back.
            shop.execute("""
                create sequence inserts;
                create sequence checks;
                create table lines (id int, number int default nextval('inserts'));
                create function verify() returns trigger language plpgsql
                    as 'begin perform nextval(''checks''); perform 1 / new.id; return new; end';
                create constraint trigger verify after insert on lines initially deferred
                    for each row execute function verify()
                """);
            var calls = IntStream.range(0, REQUESTS)
                    .mapToObj(i -> callAsync(shop, i, shop.change(effects -> {
                                effects.write(COUNT_UP);
                                effects.write("insert into lines values (?)", i % 6);
                            }))
                            .exceptionally(_ -> 0))
                    .toList();
            Poll.untilEqual(
                    "the blocked requests", REQUESTS, () -> problems(shop).size());
            locker.rollback();

            assertThat(calls.stream().mapToInt(CompletableFuture::join).sum()).isEqualTo(20);
            assertThat(Jdbc.number(shop::connect, "select last_value from checks"))
                    .isLessThanOrEqualTo(Jdbc.number(shop::connect, "select last_value from inserts"));
        }
    }

    @Test
    void codeThatThrowsOrMisusesItsConnectionFailsOnlyItsOwnRequest() throws Exception {
        try (var shop = new Shop(Product.POSTGRES, folder)) {
            List<SqlWork> endings = List.of(
                    _ -> {},
                    _ -> {
                        throw new IllegalStateException("sold out");
                    },
                    lent -> runIgnoringErrors(lent, "select 1 / 0"),
                    lent -> runIgnoringErrors(lent, "commit"));
            var calls = callBehindLock(shop, i -> lent -> {
                run(lent, "insert into audit values (" + i % 4 + ")");
                endings.get(i % 4).run(lent);
            });

            for (int i = 0; i < REQUESTS; i += 4) {
                assertThat(calls.get(i).join()).isOne();
                assertThatThrownBy(calls.get(i + 1)::join).hasMessageContaining("sold out");
                assertThatThrownBy(calls.get(i + 2)::join).hasMessageContaining("division by zero");
                assertThatThrownBy(calls.get(i + 3)::join).hasMessageContaining("ends a transaction");
            }
            assertThat(shop.audit()).hasSize(REQUESTS / 4).containsOnly("0");
        }
    }

    @Test
    @Tag("thorough")
    void codeThatHangsFailsOnlyItsOwnRequest() throws Exception {
        var never = new CompletableFuture<Void>();
        try (var shop = new Shop(Product.POSTGRES, folder)) {
            var calls = callBehindLock(shop, i -> _ -> {
                if (i == REQUESTS - 1) {
                    never.join();
                }
            });

            assertThatThrownBy(calls.getLast()::join).hasMessageContaining("at most 9 s");
            assertThat(calls.subList(0, REQUESTS - 1)).allMatch(call -> call.join() == 1);
            assertThat(Jdbc.number(shop::connect, "select length(email) from customers"))
                    .isEqualTo(REQUESTS - 1);
        } finally {
            never.complete(null);
        }
    }

    /// Each request changes one row and then runs its code. The row is locked until all have failed to get it.
    private static List<CompletableFuture<Integer>> callBehindLock(Shop shop, IntFunction<SqlWork> code)
            throws SQLException {
        Set<Integer> blocked = ConcurrentHashMap.newKeySet();
        try (var _ = lock(shop, COUNT_UP)) {
            IntFunction<Customer.Change> change = i -> shop.write(lent -> {
                try {
                    run(lent, COUNT_UP);
                } finally {
                    blocked.add(i);
                }
                code.apply(i).run(lent);
            });
            var calls = IntStream.range(0, REQUESTS)
                    .mapToObj(i -> callAsync(shop, i, change.apply(i)))
                    .toList();
            Poll.untilEqual("the blocked requests", REQUESTS, blocked::size);
            return calls;
        }
    }

    private static CompletableFuture<Integer> callAsync(Shop shop, int customer, Customer.Change change) {
        return CompletableFuture.supplyAsync(
                () -> shop.pando.call(new Customer("c" + customer), change, Duration.ofMinutes(1)),
                Thread::startVirtualThread);
    }

    private static Connection lock(Shop shop, String sql) throws SQLException {
        shop.execute("insert into customers values ('', '')");
        Connection locker = shop.connect();
        locker.setAutoCommit(false);
        run(locker, sql);
        return locker;
    }

    private static List<String> problems(Shop shop) {
        return shop.pando.runtime().inspector().problems(Problems.Type.FAILING);
    }

    private static void runIgnoringErrors(Connection connection, String sql) {
        try {
            run(connection, sql);
        } catch (SQLException _) {
            // As careless code does.
        }
    }
}
