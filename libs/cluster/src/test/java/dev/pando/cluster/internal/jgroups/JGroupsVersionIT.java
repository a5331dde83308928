package dev.pando.cluster.internal.jgroups;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.cluster.Cluster;
import dev.pando.cluster.ClusterConfig;
import dev.pando.cluster.Cookie;
import dev.pando.cluster.Waits;
import dev.pando.core.Node;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A program whose build brings another JGroups.
class JGroupsVersionIT {

    @TempDir
    private Path folder;

    static final class Program {
        public static void main(String[] arguments) {
            try (Node node = Node.start("alone")) {
                Cluster.join(node, ClusterConfig.of("shop").cookie(Cookie.random()));
            }
        }
    }

    @Test
    void aNodeDoesNotStartAndSaysWhy() throws IOException, InterruptedException {
        // What JGroups takes its version from.
        Files.writeString(
                folder.resolve("JGROUPS_VERSION.properties"), "jgroups.version=5.6.0.Final\njgroups.codename=Next\n");
        Process program = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        folder + File.pathSeparator + System.getProperty("java.class.path"),
                        Program.class.getName())
                .redirectErrorStream(true)
                .start();
        String said = new String(program.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(program.waitFor(Waits.DEADLINE.toSeconds(), TimeUnit.SECONDS))
                .isTrue();
        assertThat(program.exitValue()).isNotZero();
        assertThat(said).contains("JGroups 5.6.0 is on the class path, and this release of Pando needs 5.5");
    }
}
