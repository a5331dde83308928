package dev.pando.sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/// Applies the effects of changes in the transaction that writes their states.
final class TimerEffects {

    private TimerEffects() {}

    /// Runs after the tokens are admitted and before the states are overwritten.
    ///
    /// @param writes in the order of their keys; most have no effects
    /// @throws IllegalArgumentException for an unknown effect. Only the write that has it fails
    static void apply(Connection connection, List<StateRequest.Write> writes) throws SQLException {
        for (StateRequest.Write write : writes) {
            if (!write.effects().isEmpty()) {
                throw new IllegalArgumentException(
                        "SqlStateStore cannot commit " + write.effects().getFirst());
            }
        }
    }
}
