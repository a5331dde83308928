package dev.pando.sql;

import dev.pando.core.Token;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/// Says how a [BatchWriter] writes to a table whose rows belong to the holders of keys.
///
/// Methods with a connection run on the writer's thread, and must neither commit nor close it. On PostgreSQL they
/// run with `enable_seqscan=off` and without named prepared statements, and must not pause for 2 seconds or more.
///
/// @param <W> what is written
/// @param <R> the result of a write
public interface FencedTable<W, R> {

    /// Checks the tokens. Its table is in the same database.
    TokenFence fence();

    /// The key under which the [TokenFence] knows the writer. Two writes of one key are never in the same batch.
    String key(W write);

    /// The token of the writer's claim of the key.
    Token token(W write);

    /// Answers those writes that need no change, by their keys. They are answered whatever their tokens are.
    ///
    /// @param again whether these writes may be in the table already, from a commit whose answer was lost.
    ///     Then a row that is exactly what a write would make is the write's own.
    default Map<String, R> known(Connection connection, List<W> writes, boolean again) throws SQLException {
        return Map.of();
    }

    /// Writes a batch whose tokens are admitted, in the order of the keys.
    ///
    /// If this throws, the transaction is rolled back, and the batch is tried again in two halves, until the
    /// write at fault is alone. That write fails if the error blames its row ([SqlErrors]) or is no `SQLException`.
    /// Otherwise it is retried until its deadline.
    ///
    /// @return the answer to each write, which its caller gets after the commit
    List<R> write(Connection connection, List<W> writes) throws SQLException;

    /// Throws if the table cannot be written, for [BatchWriter#isAvailable]. Run a statement that needs the locks and
    /// privileges of [#write] and changes no row. The writer checks the fence's table itself, and rolls back.
    default void probe(Connection connection) throws SQLException {}

    /// The answer to a write whose token is refused.
    R refused(W write, Admission.Refused refusal);
}
