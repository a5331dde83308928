package dev.pando.compat.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.compat.Waits;
import dev.pando.compat.cluster.Build;
import dev.pando.postgres.PostgresServer;
import dev.pando.tools.Command;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// The entities, answers, timers, messages and action that release 0.3 has stored. The program that wrote them also
/// checks them. It is a resource, because its class names are part of the data.
@Execution(ExecutionMode.CONCURRENT)
final class StoredEntitiesIT {

    private static final String PROGRAM = "src/test/resources/514a3a83/StoredEntities.java.txt";

    @TempDir
    private Path folder;

    @Test
    @Tag("quick")
    void openWholeOnSqlite() throws Exception {
        Path data = StoredData.copy("514a3a83/entities", folder.resolve("entities"));

        assertThat(run(Build.TODAY, "check", data.toString())).contains("right");
    }

    @Test
    @Tag("quick")
    void openWholeOnPostgres() throws Exception {
        String url = StoredData.restore("514a3a83/entities.postgresql.sql");

        assertThat(run(Build.TODAY, "check", url + "?user=" + PostgresServer.USER))
                .contains("right");
    }

    @Test
    void aRollbackToRelease03LosesNothingThatTodaysBuildHasStored() throws Exception {
        String data = folder.resolve("entities").toString();
        assertThat(run(Build.TODAY, "write", data)).contains("written");

        assertThat(run(Build.RELEASE_03, "check", data)).contains("right");
    }

    /// Compiles the program against a build, runs it, and returns its output.
    private String run(Build build, String command, String target) throws IOException, InterruptedException {
        return Command.smallJvm(256)
                .with("-cp", build.classPath(), "--source", "25", PROGRAM, command, target)
                .mergeErrors()
                .run(Waits.LIMIT)
                .assertSuccess();
    }
}
