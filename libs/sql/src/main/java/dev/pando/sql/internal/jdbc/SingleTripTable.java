package dev.pando.sql.internal.jdbc;

import dev.pando.sql.FencedTable;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/// A table that commits its ordinary writes in one round trip to PostgreSQL.
///
/// The writer offers each new batch to [#commitAtOnce]. It takes the usual steps of a [FencedTable] for the writes that
/// are left, and for all of them after an error.
public interface SingleTripTable<W, R> extends FencedTable<W, R> {

    /// Commits some of the writes. The table checks their fencing tokens itself.
    ///
    /// @param begin the statements that the transaction must begin with, without a final semicolon
    /// @return the answers to the committed writes, by their keys
    Map<String, R> commitAtOnce(Connection connection, String begin, List<W> writes) throws SQLException;

    /// Whether the server may keep the plans of [#commitAtOnce]. Behind a pooler it never does.
    boolean keepsPlans();
}
