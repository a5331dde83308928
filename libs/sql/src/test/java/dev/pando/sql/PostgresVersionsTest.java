package dev.pando.sql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.postgres.PostgresServer;
import dev.pando.testkit.FreePorts;
import dev.pando.tools.CondaForge;
import dev.pando.tools.Jdbc;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/// The store's contract on the oldest and the newest PostgreSQL that Pando supports.
@Tag("thorough")
@ParameterizedClass(name = "PostgreSQL {0}")
@ValueSource(ints = {CondaForge.OLDEST_POSTGRES, CondaForge.NEWEST_POSTGRES})
final class PostgresVersionsTest extends SqlEntityStoreContract {

    private static @Nullable PostgresServer server;

    @Parameter
    int version;

    @BeforeParameterizedClassInvocation
    static void startServer(int version, @TempDir Path folder) throws Exception {
        server = PostgresServer.create(
                CondaForge.postgres(version), folder, FreePorts.take(1).getFirst(), "fsync=off");
        server.start();
        assertThat(Jdbc.column(Database.at(server.url(PostgresServer.USER))::connect, "show server_version")
                        .getFirst())
                .startsWith(version + ".");
    }

    @AfterParameterizedClassInvocation
    static void stopServer() throws IOException {
        if (server != null) {
            server.close();
        }
    }

    @Override
    Database database() {
        return Database.at(Objects.requireNonNull(server).url(PostgresServer.USER));
    }
}
