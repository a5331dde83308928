package dev.pando.proof.chaos.donations;

import dev.pando.cli.NodeJvm;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/// The database of a run: an H2 server in a process of its own. When that has ended, this process reads its files.
///
/// @param password of the user, whom the nodes log in as
record LedgerDatabase(Path folder, String address, String password) {

    static final String USER = "PANDO";
    /// The server prints this when it accepts connections.
    static final String SIGN = "TCP server running";

    private static final int LOST_BYTES = 128 * 1024;
    private static final int PORT = 9092;
    private static final String NAME = "ledger";

    /// Makes an empty database, in which the nodes create their tables.
    void create() {
        try {
            open().close();
        } catch (SQLException e) {
            throw new IllegalStateException("the ledger cannot be made", e);
        }
    }

    private Connection open() throws SQLException {
        return DriverManager.getConnection("jdbc:h2:" + folder.resolve(NAME), USER, password);
    }

    /// The command line of the server, which serves this database alone.
    List<String> server() {
        return NodeJvm.java(
                List.of("-Xmx512m", "-XX:+UseSerialGC", "-Dh2.bindAddress=" + address),
                "org.h2.tools.Server",
                List.of(
                        "-tcp",
                        "-tcpAllowOthers",
                        "-tcpPort",
                        String.valueOf(PORT),
                        "-key",
                        NAME,
                        folder.resolve(NAME).toString()));
    }

    /// Where the nodes find it, with the settings that a ledger on an H2 server needs. Each URL has to have them,
    /// since H2 forgets them when it is started again. Without them it writes a commit to its file up to half a
    /// second later, and during a shutdown, it opens the database again for clients that come back.
    String url() {
        return "jdbc:h2:tcp://" + address + ":" + PORT + "/" + NAME + ";DB_CLOSE_ON_EXIT=FALSE;WRITE_DELAY=0";
    }

    /// Removes the end of the file, as a disk that ignores `fsync` would. The ledger forces each commit, so no setting
    /// of H2 can lose one.
    void loseLastCommits() {
        try (var file = FileChannel.open(folder.resolve(NAME + ".mv.db"), StandardOpenOption.WRITE)) {
            file.truncate(file.size() - LOST_BYTES);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Reads the files after the server has ended.
    List<Books.Row> rows() {
        List<Books.Row> rows = new ArrayList<>();
        try (Connection connection = open();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("select donor, currency, amount from donation")) {
            while (row.next()) {
                rows.add(new Books.Row(row.getString(1), row.getString(2), row.getBigDecimal(3)));
            }
        } catch (SQLException e) {
            throw new IllegalStateException("the ledger cannot be read", e);
        }
        return rows;
    }
}
