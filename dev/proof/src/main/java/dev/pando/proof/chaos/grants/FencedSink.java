package dev.pando.proof.chaos.grants;

import dev.pando.core.Token;
import dev.pando.sql.Admission;
import dev.pando.sql.TokenFence;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;

/// The table that holders write to, guarded by a [TokenFence]. It lives in this process, which outlives all nodes.
final class FencedSink implements AutoCloseable {

    private final TokenFence fence = TokenFence.in("fence");
    private final Connection connection;
    private final boolean isOpen;

    /// @param isOpen injects a bug: the fence admits every token
    FencedSink(boolean isOpen) {
        this.isOpen = isOpen;
        try {
            connection = DriverManager.getConnection("jdbc:h2:mem:");
            try (Statement statement = connection.createStatement()) {
                statement.execute(fence.createTable());
            }
            connection.setAutoCommit(false);
        } catch (SQLException e) {
            throw new IllegalStateException("the sink cannot be made", e);
        }
    }

    /// Whether a write with this token is let in.
    synchronized boolean admits(String key, Token token) {
        try {
            boolean admitted = fence.admit(connection, key, token) instanceof Admission.Admitted;
            connection.commit();
            return admitted || isOpen;
        } catch (SQLException e) {
            throw new IllegalStateException("the sink has failed", e);
        }
    }

    @Override
    public void close() {
        try {
            connection.close();
        } catch (SQLException e) {
            throw new IllegalStateException("the sink cannot be closed", e);
        }
    }
}
