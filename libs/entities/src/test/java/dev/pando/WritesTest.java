package dev.pando;

import static dev.pando.Shop.AUDIT;
import static dev.pando.Shop.REGISTER;
import static dev.pando.Shop.fails;
import static dev.pando.Shop.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pando.EntityException.Reason;
import dev.pando.Shop.Customer;
import dev.pando.sql.internal.jdbc.Product;
import dev.pando.tools.Jdbc;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.postgresql.util.PGInterval;

/// `effects().write` on real databases.
@Timeout(120)
@Tag("slow")
final class WritesTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @EnumSource
    void writesCommitInTheirOrderAndARefusedOneFailsOnlyItsRequest(Product product) throws Exception {
        try (var shop = new Shop(product, folder)) {
            String text = "'); drop table audit; -- ? {READY} $1";
            shop.call("ada", shop.change(effects -> {
                effects.write(AUDIT, text);
                effects.write(connection -> run(connection, "insert into audit select count(*) from audit"));
                effects.write(AUDIT, Product.H2);
                effects.write(AUDIT, (Object) null);
            }));
            assertThat(shop.audit()).containsExactly(text, "1", "H2", null);

            // Requests queue at each entity, and entities share transactions. Each address is wanted twice.
            List<CompletableFuture<Integer>> calls = IntStream.range(0, 120)
                    .mapToObj(i ->
                            shop.callAsync("c" + i % 15, shop.write(REGISTER, "c" + i % 15 + "/" + i, "m" + i / 2)))
                    .toList();
            assertThat(calls.stream()
                            .map(call -> call.handle((_, failure) -> failure).join())
                            .filter(Objects::nonNull))
                    .hasSize(60)
                    .allSatisfy(failure -> assertThat(failure).hasMessageContainingAll("Customer/c", "SQLState 23505"));
            for (int i = 0; i < 15; i++) {
                assertThat(Jdbc.column(shop::connect, "select id from customers where id like 'c" + i + "/%'"))
                        .hasSize(shop.count("c" + i));
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRES", "SQLITE"})
    void badSqlOrAMisuseOfTheConnectionChangesNothingAndNamesItsCause(Product product) throws Exception {
        try (var shop = new Shop(product, folder)) {
            shop.execute("create table orders (customer varchar references customers deferrable initially deferred)");
            Map<String, Consumer<Effects<Customer.Request>>> mistakes = new LinkedHashMap<>();
            mistakes.put("nowhere", effects -> effects.write("delete from nowhere"));
            mistakes.put("SQLState 42", effects -> effects.write("insert audit"));
            mistakes.put("SQLState 23", effects -> effects.write("insert into orders values ('nobody')"));
            mistakes.put("parameter", effects -> effects.write(AUDIT));
            mistakes.put("Write ? in place", effects -> effects.write("insert into audit values ($1)"));
            mistakes.put("exactly one", effects -> effects.write("delete from audit; delete from orders"));
            mistakes.put("ends a transaction", effects -> effects.write("/* now */ COMMIT"));
            mistakes.put(
                    "commit()",
                    effects -> effects.write(
                            lent -> lent.createStatement().getConnection().commit()));
            mistakes.put("close()", effects -> effects.write(Connection::close));
            mistakes.put("setAutoCommit()", effects -> effects.write(lent -> lent.setAutoCommit(true)));
            mistakes.put(
                    "rollback()",
                    effects -> effects.write(
                            lent -> assertThatThrownBy(lent::rollback).isInstanceOf(SQLException.class)));
            mistakes.put(
                    "savepoint",
                    effects ->
                            effects.write(lent -> lent.unwrap(Connection.class).rollback()));
            mistakes.put("called from a write", effects -> effects.write(_ -> shop.count("bob")));
            mistakes.put(
                    "of another database",
                    effects -> effects.write(_ -> {
                        throw new SQLException("a lost connection of another database", "08006");
                    }));
            mistakes.put(
                    "StackOverflowError",
                    effects -> effects.write(_ -> {
                        throw new StackOverflowError();
                    }));

            mistakes.forEach((cause, mistake) -> {
                Customer.Change change = shop.change(effects -> {
                    effects.write(AUDIT, cause);
                    effects.send(new Customer("bob"), shop.write(AUDIT, "sent"));
                    mistake.accept(effects);
                });
                assertThat(fails(Reason.FAILED, () -> shop.call("ada", change))).contains("Customer", "ada", cause);
            });

            List<Connection> kept = new CopyOnWriteArrayList<>();
            assertThat(shop.call("ada", shop.write(kept::add))).isEqualTo(1);
            assertThatThrownBy(kept.getFirst()::createStatement).hasMessageContaining("has ended");
            assertThat(Jdbc.number(shop::connect, "select count(*) from pando_entity_item"))
                    .isZero();
            assertThat(shop.audit()).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aWriteUnderAStaleTokenOrAfterARestoreIsRolledBack(Product product) throws Exception {
        try (var shop = new Shop(product, folder)) {
            shop.call("ada", shop.write(AUDIT, "a"));
            shop.execute("update pando_entity_shard set token = token + 1");
            assertThat(shop.call("ada", shop.write(AUDIT, "b"))).isEqualTo(2);

            List<String> tables = List.of("audit", "pando_entity", "pando_entity_counter");
            for (String table : tables) {
                shop.execute("create table backup_" + table + " as select * from " + table);
            }
            shop.call("ada", shop.write(AUDIT, "lost"));
            try (Connection restore = shop.begin()) {
                for (String table : tables) {
                    run(restore, "delete from " + table);
                    run(restore, "insert into " + table + " select * from backup_" + table);
                }
                restore.commit();
            }

            assertThat(shop.call("ada", shop.write(lent -> run(lent, "insert into audit values ('c')"))))
                    .isEqualTo(3);
            assertThat(shop.audit()).containsExactly("a", "b", "c");
            assertThat(shop.pando.runtime().inspector().restore()).isPresent();
        }
    }

    @Test
    void theApplicationsSqlHasItsOwnSchemaPlannerAndRole() throws Exception {
        try (var shop = new Shop(Product.POSTGRES, folder)) {
            shop.execute("create schema pando");
            try (Pando apart = shop.node().schema("pando").start(shop.pool)) {
                apart.call(new Customer("ada"), shop.change(effects -> {
                    effects.write("insert into audit values (current_schema), (current_setting('enable_seqscan'))");
                    effects.write("insert into audit values (extract(epoch from ?)::int)", Instant.ofEpochSecond(17));
                    effects.write("set local role pg_monitor");
                }));
            }
            assertThat(shop.audit()).containsExactly("public", "on", "17");
        }
    }

    @Test
    void onlyPostgresTakesTheTypesOfItsDriver() throws Exception {
        try (var postgres = new Shop(Product.POSTGRES, folder);
                var sqlite = new Shop(Product.SQLITE, folder)) {
            for (Object value : List.of(new int[] {1, 2}, new PGInterval("1 day"), Double.NaN)) {
                postgres.call("ada", postgres.write(AUDIT, value));
                assertThat(fails(Reason.FAILED, () -> sqlite.call("ada", sqlite.write(AUDIT, value))))
                        .contains("parameter 1 is", AUDIT);
            }
            assertThat(postgres.audit()).containsExactly("{1,2}", "1 day", "NaN");
        }
    }

    @Test
    void deadlocksAndLostConnectionsAreRetried() throws Exception {
        try (var shop = new Shop(Product.POSTGRES, folder)) {
            shop.execute("insert into customers values ('0', 'a'), ('1', 'b')");
            List<CompletableFuture<Void>> locked = List.of(new CompletableFuture<>(), new CompletableFuture<>());
            var lost = new AtomicBoolean();

            IntStream.range(0, 2)
                    .mapToObj(i -> shop.callAsync("c" + i, shop.write(lent -> {
                        run(lent, "update customers set email = email || '+' where id = '" + i + "'");
                        locked.get(i).complete(null);
                        locked.get(1 - i).join();
                        run(lent, "update customers set email = email || '+' where id <> '" + i + "'");
                        if (!lost.getAndSet(true)) {
                            run(lent, "select pg_terminate_backend(pg_backend_pid())");
                        }
                    })))
                    .toList()
                    .forEach(call -> assertThat(call.join()).isEqualTo(1));

            assertThat(Jdbc.column(shop::connect, "select email from customers order by id"))
                    .containsExactly("a++", "b++");
        }
    }
}
