package dev.pando.compat.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.cluster.Cluster;
import dev.pando.cluster.ClusterConfig;
import dev.pando.cluster.Cookie;
import dev.pando.core.Node;
import dev.pando.core.Pid;
import dev.pando.core.Registration;
import dev.pando.core.Self;
import dev.pando.core.Token;
import dev.pando.global.GlobalConfig;
import dev.pando.global.GlobalRegistry;
import dev.pando.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The log of a registry's only voter, written by release 0.1.
final class VoterLogTest {

    /// How many entries it has.
    private static final long ENTRIES = 40;

    private static final Token LAST_GRANT = Token.of("01a29ad54c2f0001/alpha@localhost/ebmpq6zsc822");

    @Test
    void goesOnWithHigherTokens(@TempDir Path folder) throws IOException {
        GlobalConfig config = GlobalConfig.voters("alpha").directory(StoredData.copy("f25e999/global", folder));
        int port = FreePorts.take(1).getFirst();
        try (Node node = Node.start("alpha")) {
            Cluster cluster = Cluster.join(
                    node, ClusterConfig.of("shop").cookie(Cookie.random()).listen("127.0.0.1", port));
            GlobalRegistry names = GlobalRegistry.start(cluster, "names", config);
            Pid holder = node.spawn(() -> Self.receive(Object.class));

            Registration registration = names.register("payouts", holder, "EUR", Duration.ofSeconds(30));

            assertThat(registration)
                    .isInstanceOfSatisfying(
                            Registration.Registered.class,
                            granted -> assertThat(granted.token()).isGreaterThan(LAST_GRANT));
            assertThat(names.status().commitIndex()).isGreaterThan(ENTRIES);
            assertThat(names.count()).isEqualTo(1);
        }
    }
}
