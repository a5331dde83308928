package dev.pando.bench.durable;

import java.sql.SQLException;

/// Accounts of one contender, whose balances are stored before they are answered.
public interface Accounts extends AutoCloseable {

    /// One account, used by one caller.
    @FunctionalInterface
    interface Account {

        /// Adds to the balance, and returns it when it is stored. 0 asks for it.
        long deposit(long cents) throws SQLException;
    }

    /// Starts an account with its stored balance, or with 0.
    Account open(String id) throws SQLException;

    @Override
    void close();
}
