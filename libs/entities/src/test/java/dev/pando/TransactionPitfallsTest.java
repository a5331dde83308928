package dev.pando;

import static dev.pando.Shop.AUDIT;
import static dev.pando.Shop.REGISTER;
import static dev.pando.Shop.fails;
import static dev.pando.Shop.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pando.EntityException.Reason;
import dev.pando.Shop.Customer;
import dev.pando.sql.internal.entities.Operation;
import dev.pando.sql.internal.jdbc.Product;
import dev.pando.tools.Jdbc;
import dev.pando.tools.Poll;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Rules that outboxes and transactional steps of other libraries have broken. The pool has the settings that have
/// exposed those bugs.
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(120)
final class TransactionPitfallsTest {

    private static final Customer ADA = new Customer("ada");

    private Shop shop;

    @BeforeAll
    void start(@TempDir Path folder) throws SQLException {
        shop = new Shop(Product.POSTGRES, folder, pool -> {
            pool.setAutoCommit(false);
            pool.setTransactionIsolation("TRANSACTION_SERIALIZABLE");
            pool.addDataSourceProperty("reWriteBatchedInserts", "true");
            pool.addDataSourceProperty("autosave", "conservative");
        });
    }

    @AfterEach
    void clear() throws SQLException {
        shop.pando.delete(ADA);
        shop.execute("truncate audit, customers");
    }

    @AfterAll
    void stop() {
        shop.close();
    }

    @Test
    void eachWriteSeesThePreviousOneAlthoughTheDriverRewritesBatches() throws Exception {
        shop.call("ada", shop.change(effects -> {
            for (String email : List.of("first", "second")) {
                effects.write(REGISTER + " on conflict (id) do update set email = excluded.email", "ada", email);
            }
        }));
        assertThat(Jdbc.column(shop::connect, "select email from customers")).containsExactly("second");
    }

    @Test
    void aSubquerySeesTheRowsOfEntitiesThatShareItsTransaction() throws Exception {
        Customer.Change number = shop.write("insert into audit values (? || (select count(*) from audit))", "#");
        IntStream.range(0, 8)
                .mapToObj(i -> shop.callAsync("c" + i, number))
                .toList()
                .forEach(CompletableFuture::join);
        assertThat(shop.audit()).hasSize(8).doesNotHaveDuplicates();
    }

    @Test
    void statementsOfOneRoundTripKeepTheirOrderAndMayEndInAComment() throws Exception {
        List<String> endings = List.of(" -- why?", ";", "; -- done", " /* ; */", "");
        shop.call("ada", shop.change(effects -> endings.forEach(ending -> effects.write(AUDIT + ending, ending))));

        assertThat(shop.audit()).isEqualTo(endings);
    }

    @Test
    void aStatementNeverGetsTheParametersOfAnother() throws Exception {
        Customer.Change change = shop.change(effects -> {
            effects.write(AUDIT, "a", "ada");
            effects.write(REGISTER, "ada@example.com");
        });

        assertThat(fails(Reason.FAILED, () -> shop.call("ada", change))).contains(AUDIT);
        assertThat(shop.audit()).isEmpty();
    }

    @Test
    void anErrorNamesOnlyTheRefusedStatement() {
        Customer.Change change = shop.change(effects -> {
            effects.write(AUDIT, "before");
            effects.write(REGISTER, null, "ada@example.com");
            effects.write(AUDIT, "after");
        });

        assertThat(fails(Reason.FAILED, () -> shop.call("ada", change)))
                .contains("SQLState 23502", REGISTER)
                .doesNotContain(AUDIT);
    }

    @Test
    void aSwallowedErrorFailsTheRequestUnlessASavepointHasUndoneIt() throws Exception {
        SqlWork swallow =
                lent -> assertThatThrownBy(() -> run(lent, "select 1 / 0")).isInstanceOf(SQLException.class);
        assertThat(fails(Reason.FAILED, () -> shop.call("ada", shop.write(swallow))))
                .contains("division by zero");

        assertThat(shop.call("ada", shop.write(lent -> {
                    Savepoint before = lent.setSavepoint();
                    swallow.run(lent);
                    lent.rollback(before);
                })))
                .isOne();
    }

    @Test
    void aSerializationFailureIsRetriedAndNeverStoredAsAnAnswer() {
        var attempts = new AtomicInteger();
        Customer.Change change = shop.write(lent -> {
            try {
                run(lent, attempts.incrementAndGet() == 1 ? "do 'begin raise serialization_failure; end'" : "select");
            } catch (SQLException e) {
                throw new IllegalStateException("wrapped, as by a framework", e);
            }
        });

        assertThat(shop.pando.callOnce("key", ADA, change)).isOne();
        assertThat(shop.pando.callOnce("key", ADA, change)).isOne();
        assertThat(attempts).hasValue(2);
    }

    @Test
    void aSettingThatWouldOutlastItsWriteFailsOnlyThatRequest() {
        for (String sql : List.of(
                "set role pg_monitor",
                "set search_path = tenant",
                "select set_config('app.tenant', 'a', false)",
                "set session characteristics as transaction read only",
                "set transaction read only")) {
            assertThat(fails(Reason.FAILED, () -> shop.call("ada", shop.write(sql))))
                    .contains("set local");
            assertThat(fails(Reason.FAILED, () -> shop.call("ada", shop.write(lent -> run(lent, sql)))))
                    .contains("set local");
        }
        assertThat(shop.call("ada", shop.write(AUDIT, "a"))).isOne();
    }

    @Test
    void aRollbackToASavepointDiscardsOnlyItsMessagesAndTheRestKeepTheirOrderOverSeveralPages() throws Exception {
        List<String> entries = IntStream.rangeClosed(0, 2 * Operation.Load.ITEMS_MAX)
                .mapToObj(String::valueOf)
                .toList();
        try (Connection connection = shop.begin()) {
            Outbox outbox = shop.pando.outbox(connection);
            for (String entry : entries) {
                Savepoint nested = connection.setSavepoint();
                outbox.send(ADA, shop.write(AUDIT, "rolled back"));
                connection.rollback(nested);
                outbox.send(ADA, shop.write(AUDIT, entry));
            }
            connection.commit();
        }
        Poll.until("all are handled", () -> shop.count("ada") >= entries.size());
        assertThat(shop.audit()).isEqualTo(entries);
    }

    @Test
    void serializableTransactionsDoNotConflictOverOneReceiver() throws Exception {
        try (Connection first = shop.begin();
                Connection second = shop.begin()) {
            shop.pando.outbox(first).send(ADA, shop.change(_ -> {}));
            shop.pando.outbox(second).send(ADA, shop.change(_ -> {}));
            second.commit();
            Poll.untilEqual("the committed message", 1, () -> shop.count("ada"));
            shop.pando.outbox(first).send(ADA, shop.change(_ -> {}));
            first.commit();
        }
        Poll.untilEqual("all messages", 3, () -> shop.count("ada"));
    }

    @Test
    void anOutboxInAReadOnlyTransactionThrows() throws Exception {
        try (Connection connection = shop.begin()) {
            connection.setReadOnly(true);
            assertThatThrownBy(() -> shop.pando.outbox(connection).send(ADA, new Customer.Count()))
                    .isInstanceOf(EntityException.class)
                    .hasMessageContaining("read-only");
        }
    }
}
