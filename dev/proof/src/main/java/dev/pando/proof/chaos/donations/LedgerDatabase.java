package dev.pando.proof.chaos.donations;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/// The database server of a run, in a network namespace of its own.
interface LedgerDatabase extends AutoCloseable {

    String SELECT_ROWS = "select donor, currency, amount from donation";

    /// Makes an empty database, in which the nodes create their tables.
    void create() throws IOException, InterruptedException;

    /// The options with which `pando serve` finds it.
    List<String> options();

    /// Starts the server, and waits until it accepts connections.
    void start() throws IOException, InterruptedException;

    /// Sends SIGKILL.
    void kill() throws InterruptedException;

    /// Returns whether it has shut down gracefully.
    boolean stop() throws IOException;

    /// Describes its failure, if it is known to have ended by itself.
    Optional<String> failure();

    /// Kills the server, and reads the donations that have survived.
    List<Books.Row> rows() throws IOException, InterruptedException;

    @Override
    void close() throws IOException;
}
