package dev.pando.cluster.internal.jgroups;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.cluster.Cluster;
import dev.pando.cluster.ClusterConfig;
import dev.pando.cluster.Cookie;
import dev.pando.core.Node;
import dev.pando.tools.Command;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
        String classPath = folder + File.pathSeparator + Command.CLASS_PATH;

        Command.Result result = Command.java("-cp", classPath, Program.class.getName())
                .mergeErrors()
                .run();

        assertThat(result.exit()).isNotZero();
        assertThat(result.out()).contains("JGroups 5.6.0 is on the class path, and this release of Pando needs 5.5");
    }
}
