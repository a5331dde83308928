package dev.pando.donations;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.h2.tools.Server;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A ledger on an H2 server that users run themselves.
@Tag("slow")
class H2DurabilityTest {

    @TempDir
    private Path folder;

    private static String writeDelay(LedgerConfig config) throws SQLException {
        try (Connection connection = DriverManager.getConnection(config.url(), config.user(), config.password());
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(
                        "select setting_value from information_schema.settings where setting_name = 'WRITE_DELAY'")) {
            return row.next() ? row.getString(1) : "unknown";
        }
    }

    @Test
    void writeDelayStaysOffAfterAServerRestart() throws SQLException {
        for (int start = 1; start <= 2; start++) {
            Server server = Server.createTcpServer("-tcpPort", "0", "-ifNotExists", "-baseDir", folder.toString())
                    .start();
            try {
                LedgerConfig config =
                        LedgerConfig.of("jdbc:h2:tcp://127.0.0.1:" + server.getPort() + "/./own", "sa", "");
                if (start == 1) {
                    assertThat(writeDelay(config)).isNotEqualTo("0");
                    Ledger.migrate(config);
                }

                assertThat(writeDelay(config)).as("start %d", start).isEqualTo("0");
            } finally {
                server.stop();
            }
        }
    }
}
