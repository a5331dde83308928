package dev.pando.sql.internal.jdbc;

import java.sql.SQLException;

/// Lends sessions, each for one transaction. Thread-safe.
sealed interface Sessions extends AutoCloseable permits SessionCache, PoolReserve {

    enum Use {
        /// A lease, which must not wait for other transactions.
        URGENT,
        ORDINARY,
        /// The application's SQL, which may be slow.
        APPLICATION,
        /// The application's SQL that waits long for a lock. It never gets a reserved connection.
        LOCK_WAIT
    }

    /// Waits for [Session#NETWORK_TIMEOUT] at most.
    Session take(Use use) throws SQLException;

    /// Takes back a session that [#take] has lent.
    ///
    /// @param reusable whether its last transaction has ended normally
    void giveBack(Session session, boolean reusable);

    /// Drops the idle sessions, after another one has lost its server.
    void dropIdle();

    /// Closes the idle sessions, and each other one when it is given back.
    @Override
    void close();
}
