package dev.pando.bench.pekko;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;
import java.util.function.LongUnaryOperator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.state.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehavior;

/// Actors with durable states, stored by Pekko's plugin for JDBC.
public final class PekkoStates implements AutoCloseable {

    private final PekkoActors actors;

    /// Creates Pekko's own tables, once.
    public static void migrate(String url) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute(schema(isPostgres(url) ? "postgres" : "h2"));
        }
    }

    private static boolean isPostgres(String url) {
        return url.startsWith("jdbc:postgresql:");
    }

    /// Opens a database that has Pekko's tables.
    public PekkoStates(String url) {
        boolean postgres = isPostgres(url);
        // As many connections as there are callers.
        actors = new PekkoActors("""
            pekko.persistence.state.plugin = "jdbc-durable-state-store"
            jdbc-durable-state-store.slick {
              profile = "slick.jdbc.%s$"
              db { url = "%s", driver = "%s", numThreads = 64, maxConnections = 64, minConnections = 64 }
            }
            """.formatted(
                postgres ? "PostgresProfile" : "H2Profile", url, postgres ? "org.postgresql.Driver" : "org.h2.Driver"));
    }

    /// In the schema of the connection, and by one call, which cannot build an index beside other work.
    private static String schema(String database) {
        String file = "/schema/" + database + "/" + database + "-create-schema.sql";
        try (InputStream script = Objects.requireNonNull(PekkoStates.class.getResourceAsStream(file), file)) {
            return new String(script.readAllBytes(), StandardCharsets.UTF_8)
                    .replace("public.", "")
                    .replace(" CONCURRENTLY", "");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private record Deposit(long cents, ActorRef<Long> caller) {}

    private static final class Account extends DurableStateBehavior<Deposit, Long> {

        Account(String id) {
            super(PersistenceId.ofUniqueId(id));
        }

        @Override
        public Long emptyState() {
            return 0L;
        }

        @Override
        public CommandHandler<Deposit, Long> commandHandler() {
            return newCommandHandlerBuilder()
                    .forAnyState()
                    .onCommand(
                            Deposit.class,
                            (balance, deposit) -> deposit.cents() == 0
                                    ? Effect().none().thenReply(deposit.caller(), now -> now)
                                    : Effect()
                                            .persist(balance + deposit.cents())
                                            .thenReply(deposit.caller(), now -> now))
                    .build();
        }
    }

    /// Starts an account. The function adds to its balance, and returns that when it is stored.
    public LongUnaryOperator open(String id) {
        ActorRef<Deposit> account = actors.start(new Account(id));
        return cents -> actors.<Deposit, Long>ask(account, caller -> new Deposit(cents, caller))
                .toCompletableFuture()
                .join();
    }

    @Override
    public void close() {
        actors.close();
    }
}
