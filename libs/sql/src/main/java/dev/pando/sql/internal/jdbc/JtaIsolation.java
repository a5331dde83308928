package dev.pando.sql.internal.jdbc;

import static java.util.Objects.requireNonNull;

import dev.pando.core.spi.Scheduler;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import javax.sql.DataSource;

/// Keeps Pando's SQL out of the JTA transaction of the calling thread.
///
/// A pool such as Agroal enlists a connection in the transaction of the thread that uses it, or refuses that use. JTA
/// has no portable way to find the transaction manager and suspend, but a new thread has no transaction.
final class JtaIsolation {
    private static final boolean HAS_JTA = Stream.of("jakarta", "javax")
            .anyMatch(root ->
                    JtaIsolation.class.getResource("/" + root + "/transaction/TransactionManager.class") != null);

    @FunctionalInterface
    interface Work<T, E extends Exception> {
        T run() throws E;
    }

    private JtaIsolation() {}

    /// Runs the work on another thread if the source may take part in JTA. HikariCP never does.
    @SuppressWarnings("unchecked") // the work throws no other checked exception
    static <T, E extends Exception> T run(DataSource source, Work<T, E> work) throws E {
        if (!HAS_JTA || Pool.Hikari.behind(source).isPresent()) {
            return work.run();
        }
        var task = new FutureTask<>(work::run);
        Scheduler scheduler = NodeDatabase.HOST.scheduler();
        Thread thread = scheduler.start("use the database", task);
        boolean isInterrupted = false;
        try {
            while (true) {
                try {
                    return task.get();
                } catch (InterruptedException _) {
                    // Only the work knows whether it has committed.
                    isInterrupted = true;
                    scheduler.interrupt(thread);
                }
            }
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw (E) requireNonNull(e.getCause());
        } finally {
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
