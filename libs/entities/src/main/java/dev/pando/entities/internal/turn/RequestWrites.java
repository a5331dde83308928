package dev.pando.entities.internal.turn;

import dev.pando.core.Resources;
import dev.pando.entities.internal.base.Environment;
import dev.pando.entities.internal.base.StoredText;
import dev.pando.entities.internal.base.WriteContext;
import dev.pando.sql.internal.entities.Write;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The writes of one request. Their code runs in a [UserProcess], so that it cannot keep a connection by hanging.
/// The turn waits while the processes of the attempts use this, one after the other.
public final class RequestWrites {

    private static final ScopedValue<Boolean> RUNNING = ScopedValue.newInstance();

    /// The store cancels a statement first, because an interrupt would cost the connection.
    private static final Duration CODE_TIMEOUT = Write.TIMEOUT_MAX.plusMillis(500);

    private final Environment environment;
    private final List<Write> sql;

    // Of the latest attempt, which has a connection object of its own.
    private @Nullable Connection attempt;
    private long deadlineNanos;
    private final List<Runnable> afterCommit = new ArrayList<>();
    private @Nullable Fault thrown;

    RequestWrites(Environment environment, List<Write> writes) {
        this.environment = environment;
        this.sql = writes.stream()
                .map(write -> write instanceof Write.Code code ? supervised(code) : write)
                .toList();
    }

    /// Whether the calling thread runs the code of a write.
    public static boolean isRunning() {
        return RUNNING.isBound();
    }

    List<Write> sql() {
        return sql;
    }

    /// What a [WriteContext] has asked for in the attempt that has committed.
    List<Runnable> afterCommit() {
        return afterCommit;
    }

    /// @param error see [dev.pando.entities.internal.commit.Abort.WriteRefused]
    Fault fault(String error) {
        if (thrown == null) {
            return Fault.of("its write has failed: " + error);
        }
        String text = error.isEmpty() ? "its write has thrown " + thrown.text() : "its write has failed: " + error;
        return new Fault(StoredText.error(text), thrown.stack(), thrown.cause(), false);
    }

    private Write.Code supervised(Write.Code code) {
        return connection -> {
            if (!connection.equals(attempt)) {
                attempt = connection;
                deadlineNanos = environment.nanos() + CODE_TIMEOUT.toNanos();
                afterCommit.clear();
                thrown = null;
            }
            switch (await(
                    new UserProcess<>(() -> ScopedValue.where(RUNNING, true).call(() -> run(code, connection))))) {
                case UserProcess.Returned<List<Runnable>>(List<Runnable> next) -> afterCommit.addAll(next);
                case UserProcess.Threw<List<Runnable>>(Fault fault) -> {
                    thrown = fault;
                    // Not the code's own SQLException, which may be of another database.
                    throw new IllegalStateException(fault.text());
                }
            }
        };
    }

    private <T> UserProcess.Ending<T> await(UserProcess<T> process) {
        try {
            return process.await(deadlineNanos - environment.nanos())
                    .orElseGet(() -> new UserProcess.Threw<>(Fault.of(process.snapshot("the write has not returned"))));
        } finally {
            process.kill();
        }
    }

    private List<Runnable> run(Write.Code code, Connection connection) throws SQLException {
        List<Runnable> next = new ArrayList<>();
        Resources resources = environment.node().resources();
        if (resources.has(WriteContext.class)) {
            resources.get(WriteContext.class).run(code::run, connection, next::add);
        } else {
            code.run(connection);
        }
        return next;
    }
}
