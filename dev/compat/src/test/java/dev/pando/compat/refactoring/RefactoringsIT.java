package dev.pando.compat.refactoring;

import com.zaxxer.hikari.HikariDataSource;
import dev.pando.Pando;
import dev.pando.postgres.PostgresServer;
import dev.pando.postgres.SharedPostgres;
import dev.pando.testkit.Simulation;
import dev.pando.tools.TestEffort;
import dev.pando.tools.Tools;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Generated histories of refactorings and deploys, on real nodes and databases.
@Tag("thorough")
@Execution(ExecutionMode.CONCURRENT)
final class RefactoringsIT {

    private static final int DEPLOYS = TestEffort.of(3, 6);

    static LongStream seeds() {
        return Simulation.seeds(TestEffort.of(1, 10));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void aRefactoringKeepsAllDataOrIsRefusedOnSqlite(long seed, @TempDir Path folder) {
        run(seed, builder -> builder.start(folder));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void aRefactoringKeepsAllDataOrIsRefusedOnPostgres(long seed) throws SQLException {
        Tools.need(PostgresServer.programs().isPresent(), PostgresServer.MISSING);
        try (var pool = new HikariDataSource()) {
            pool.setJdbcUrl(SharedPostgres.newDatabase());
            pool.setUsername(PostgresServer.USER);
            pool.setMaximumPoolSize(20);
            run(seed, builder -> builder.start(pool));
        }
    }

    private static void run(long seed, Function<Pando.Builder, Pando> launcher) {
        try (var platform = new DatabasePlatform(launcher)) {
            new History(seed, platform).run(DEPLOYS);
        }
    }
}
