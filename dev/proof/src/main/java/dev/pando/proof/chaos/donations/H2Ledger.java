package dev.pando.proof.chaos.donations;

import dev.pando.cli.NodeJvm;
import dev.pando.cluster.Cookie;
import dev.pando.postgres.PostgresServer;
import dev.pando.proof.chaos.testbed.Program;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A ledger on an H2 server in a process of its own. When that has ended, this process reads its files.
final class H2Ledger implements LedgerDatabase {

    private static final String USER = "PANDO";
    /// The server prints this when it accepts connections.
    private static final String SIGN = "TCP server running";

    private static final int LOST_BYTES = 128 * 1024;
    private static final int PORT = 9092;
    private static final String NAME = "ledger";

    private final Path folder;
    private final PostgresServer.Place place;
    private final boolean losesCommits;
    private final boolean quiet;
    private final String password = Cookie.random().secret();
    private volatile @Nullable Program server;

    /// @param losesCommits whether each restart loses the last commits, as an injected bug
    H2Ledger(Path folder, PostgresServer.Place place, boolean losesCommits, boolean quiet) {
        this.folder = folder;
        this.place = place;
        this.losesCommits = losesCommits;
        this.quiet = quiet;
    }

    @Override
    public void create() throws IOException {
        Files.writeString(passwordFile(), password);
        try {
            open().close();
        } catch (SQLException e) {
            throw new IllegalStateException("the ledger cannot be made", e);
        }
    }

    private Path passwordFile() {
        return folder.resolve("password");
    }

    /// The URL has the settings that a ledger on an H2 server needs. Each URL has to have them, since H2 forgets
    /// them when it is started again. Without them it writes a commit to its file up to half a second later, and
    /// during a shutdown, it opens the database again for clients that come back.
    @Override
    public List<String> options() {
        return List.of(
                "--ledger=jdbc:h2:tcp://" + place.address() + ":" + PORT + "/" + NAME
                        + ";DB_CLOSE_ON_EXIT=FALSE;WRITE_DELAY=0",
                "--ledger-user=" + USER,
                "--ledger-password-file=" + passwordFile());
    }

    @Override
    public void start() throws IOException {
        if (losesCommits && server != null) {
            loseLastCommits();
        }
        List<String> java = NodeJvm.java(
                List.of("-Xmx512m", "-XX:+UseSerialGC", "-Dh2.bindAddress=" + place.address()),
                "org.h2.tools.Server",
                List.of(
                        "-tcp",
                        "-tcpAllowOthers",
                        "-tcpPort",
                        String.valueOf(PORT),
                        "-key",
                        NAME,
                        folder.resolve(NAME).toString()));
        List<String> command =
                Stream.concat(place.wrapper().stream(), java.stream()).toList();
        server = new Program("the database", command, _ -> {}, SIGN, quiet);
        server().awaitReady();
    }

    /// Removes the end of the file, as a disk that ignores `fsync` would. The ledger forces each commit, so no setting
    /// of H2 can lose one.
    private void loseLastCommits() throws IOException {
        try (var file = FileChannel.open(folder.resolve(NAME + ".mv.db"), StandardOpenOption.WRITE)) {
            file.truncate(file.size() - LOST_BYTES);
        }
    }

    private Program server() {
        return Objects.requireNonNull(server, "never started");
    }

    @Override
    public void kill() {
        server().close();
    }

    @Override
    public boolean stop() {
        return server().stop();
    }

    @Override
    public Optional<String> failure() {
        return server().failure();
    }

    @Override
    public List<Books.Row> rows() {
        kill();
        List<Books.Row> rows = new ArrayList<>();
        try (Connection connection = open();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(SELECT_ROWS)) {
            while (row.next()) {
                rows.add(new Books.Row(row.getString(1), row.getString(2), row.getBigDecimal(3)));
            }
        } catch (SQLException e) {
            throw new IllegalStateException("the ledger cannot be read", e);
        }
        return rows;
    }

    private Connection open() throws SQLException {
        return DriverManager.getConnection("jdbc:h2:" + folder.resolve(NAME), USER, password);
    }

    @Override
    public void close() {
        if (server != null) {
            kill();
        }
    }
}
