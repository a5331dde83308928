package dev.pando.tools;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/// Installs other versions of PostgreSQL than the machine's into `target`.
public final class CondaForge {

    /// The range of major versions that the manual promises.
    public static final int OLDEST_POSTGRES = 14;

    public static final int NEWEST_POSTGRES = 18;

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private CondaForge() {}

    /// The folder with the programs of a major version.
    public static Path postgres(int version) throws IOException, InterruptedException {
        Path prefix = Path.of("target", "postgresql-" + version).toAbsolutePath();
        if (!Files.isExecutable(prefix.resolve("bin/postgres"))) {
            install("postgresql=" + version, prefix);
        }
        return prefix.resolve("bin");
    }

    private static void install(String spec, Path prefix) throws IOException, InterruptedException {
        Tools.need(
                Tools.find("micromamba").isPresent(),
                "micromamba, which installs " + spec + " from conda-forge, is not on the PATH");
        Command.of("micromamba", "create", "-y", "-p", prefix, "--override-channels", "-c", "conda-forge", spec)
                .run(TIMEOUT)
                .assertSuccess();
    }
}
