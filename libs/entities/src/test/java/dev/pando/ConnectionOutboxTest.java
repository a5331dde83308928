package dev.pando;

import static dev.pando.Shop.AUDIT;
import static dev.pando.Shop.fails;
import static dev.pando.Shop.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.EntityException.Reason;
import dev.pando.Shop.Customer;
import dev.pando.sql.internal.jdbc.Product;
import dev.pando.tools.Poll;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// `Pando.outbox`, and the application's transactions beside entities.
@Timeout(120)
@Tag("slow")
final class ConnectionOutboxTest {

    private static final Customer ADA = new Customer("ada");

    @TempDir
    private Path folder;

    @ParameterizedTest
    @EnumSource
    void onlyCommittedMessagesArriveInOrderAndAFailingOneHoldsBackOnlyItsOutbox(Product product) throws Exception {
        try (var shop = new Shop(product, folder);
                Connection connection = shop.begin()) {
            Outbox failing = shop.pando.outbox(connection);
            failing.send(ADA, shop.write(AUDIT, "rolled back"));
            connection.rollback();
            failing.send(ADA, shop.write("delete from nowhere"));
            failing.send(ADA, shop.write(AUDIT, "held back"));
            Outbox other = shop.pando.outbox(connection);
            List.of("a", "b", "c").forEach(entry -> other.send(ADA, shop.write(AUDIT, entry)));
            connection.commit();

            Poll.untilEqual("the other outbox", List.of("a", "b", "c"), shop::audit);
            DeadLetter dead = Poll.value(() -> shop.pando.deadLetters(0, 9), letters -> !letters.isEmpty())
                    .getFirst();
            assertThat(dead.error()).contains("nowhere");
            shop.pando.discardDeadLetter(dead.number());
            Poll.untilEqual("both outboxes", List.of("a", "b", "c", "held back"), shop::audit);
            assertThat(shop.pando.states(Customer.class)).containsExactly(Map.entry(ADA, 4));
        }
    }

    @Test
    void aMessageThatCommitsAfterALaterOneArrivesAndLocksNoShard() throws Exception {
        try (var shop = new Shop(Product.POSTGRES, folder);
                Connection late = shop.begin();
                Connection autoCommit = shop.connect()) {
            shop.pando.outbox(late).send(ADA, shop.write(AUDIT, "late"));
            shop.execute("select from pando_entity_shard for update nowait");
            shop.pando.outbox(autoCommit).send(ADA, shop.write(AUDIT, "early"));
            Poll.untilEqual("the later message", List.of("early"), shop::audit);

            late.commit();

            Poll.untilEqual("both messages", List.of("early", "late"), shop::audit);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRES", "SQLITE"})
    void aConnectionToAnotherDatabaseWithTheSameTablesIsRejected(Product product, @TempDir Path elsewhere)
            throws Exception {
        try (var shop = new Shop(product, folder);
                var staging = new Shop(product, elsewhere);
                Connection wrong = staging.connect()) {
            assertThat(fails(Reason.REJECTED, () -> shop.pando.outbox(wrong).send(ADA, new Customer.Count())))
                    .contains("Customer[id=ada]", "the connection is to the database");
        }
    }

    @Test
    void anOutboxFindsItsOwnSchemaAndRejectsThatOfAnotherInstallation() throws Exception {
        try (var shop = new Shop(Product.POSTGRES, folder);
                Connection connection = shop.connect()) {
            shop.execute("create schema \"Staging\"");
            try (Pando staging = shop.node().schema("Staging").start(shop.pool)) {
                staging.outbox(connection).send(ADA, shop.change(_ -> {}));
                Poll.untilEqual("the message", 1, () -> staging.call(ADA, new Customer.Count()));
            }
            connection.setSchema("Staging");

            assertThat(fails(
                            Reason.REJECTED, () -> shop.pando.outbox(connection).send(ADA, new Customer.Count())))
                    .contains("'Staging'", "'public'");
            assertThat(shop.count("ada")).isZero();
        }
    }

    @Test
    @Tag("quick")
    void onSqliteATransactionHoldsTheWriteLockFromItsFirstStatementToItsEnd() throws Exception {
        try (var shop = new Shop(Product.SQLITE, folder);
                Connection connection = shop.begin()) {
            Customer.Change change = shop.change(_ -> {});
            for (int i = 1; i <= 40; i++) {
                run(connection, "select count(*) from audit");
                CompletableFuture<Integer> beside = shop.callAsync("ada", change);
                assertThat(fails(Reason.REJECTED, () -> shop.call("ada", change)))
                        .contains("outbox");
                run(connection, "insert into audit values ('a')");
                connection.commit();
                assertThat(beside.join()).isEqualTo(i);
            }

            connection.setReadOnly(true);
            run(connection, "select count(*) from audit");
            assertThat(shop.call("ada", change)).isEqualTo(41);
            assertThat(shop.audit()).hasSize(40);
        }
    }
}
