package dev.pando.proof.chaos.testbed;

import dev.pando.postgres.PostgresServer;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The option that says where the programs of PostgreSQL are.
public final class PostgresOption {

    @Option(
            names = "--postgres",
            paramLabel = "FOLDER",
            description = "The folder of initdb and postgres. Default: the PATH.")
    private @Nullable Path folder;

    /// Why a scenario cannot start PostgreSQL, if so.
    public Optional<String> obstacle() {
        return find().isPresent()
                ? Optional.empty()
                : Optional.of("needs initdb and postgres of PostgreSQL: give their folder with --postgres");
    }

    /// The folder of the programs, if there is no [#obstacle].
    public Path programs() {
        return find().orElseThrow();
    }

    private Optional<Path> find() {
        return folder == null ? PostgresServer.programs() : Optional.of(folder).filter(PostgresServer::hasPrograms);
    }
}
