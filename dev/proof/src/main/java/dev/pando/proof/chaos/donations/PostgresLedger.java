package dev.pando.proof.chaos.donations;

import static java.util.Objects.requireNonNull;

import dev.pando.postgres.PostgresServer;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A ledger on PostgreSQL, the database for centres on several machines.
final class PostgresLedger implements LedgerDatabase {

    private static final int PORT = 5432;

    private final Path programs;
    private final Path folder;
    private final PostgresServer.Place place;
    private volatile @Nullable PostgresServer server;

    /// @param programs the folder with PostgreSQL's programs
    PostgresLedger(Path programs, Path folder, PostgresServer.Place place) {
        this.programs = programs;
        this.folder = folder;
        this.place = place;
    }

    @Override
    public void create() throws IOException, InterruptedException {
        server = PostgresServer.create(place, programs, Files.createDirectory(folder.resolve("postgres")), PORT);
    }

    private PostgresServer server() {
        return requireNonNull(server, "not created");
    }

    @Override
    public List<String> options() {
        return List.of("--ledger=" + server().url(PostgresServer.USER), "--ledger-user=" + PostgresServer.USER);
    }

    @Override
    public void start() throws IOException, InterruptedException {
        server().start();
    }

    @Override
    public void kill() throws InterruptedException {
        server().kill();
    }

    @Override
    public boolean stop() throws IOException {
        server().stop();
        return true;
    }

    @Override
    public Optional<String> failure() {
        return server().isRunning() ? Optional.empty() : Optional.of("the database has ended");
    }

    @Override
    public List<Books.Row> rows() throws IOException, InterruptedException {
        kill();
        start();
        return server().query(SELECT_ROWS).stream()
                .map(line -> line.split("\t", -1))
                .map(row -> new Books.Row(row[0], row[1], new BigDecimal(row[2])))
                .toList();
    }

    @Override
    public void close() throws IOException {
        PostgresServer created = server;
        if (created != null) {
            created.close();
        }
    }
}
