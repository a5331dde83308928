package dev.pando.auction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.testkit.FreePorts;
import dev.pando.tools.Command;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// The manual's recipe for an ahead-of-time cache.
class AuctionCacheIT {

    @Test
    void aCacheThatWasTrainedWithoutTheProductionDatabaseRunsOnPostgres() throws Exception {
        var _ = Command.of(Path.of("../../examples/auction/create-cache").toAbsolutePath(), FreePorts.take(2))
                .in(Site.PROJECT)
                .environment(Map.of(
                        "PATH",
                        Command.JDK_BIN + File.pathSeparator + System.getenv("PATH"),
                        "SPRING_DATASOURCE_URL",
                        "jdbc:production"))
                .run(Duration.ofMinutes(10))
                .assertSuccess();

        Path app = Site.PROJECT.resolve("target/app");
        try (Site site = new Site("cache");
                Client client = new Client(site.instance(0))) {
            site.start(
                    List.of(
                            "-XX:AOTCache=" + app.resolve("auction.aot"),
                            "-Xlog:class+load",
                            "-jar",
                            app.resolve("auction.jar")),
                    0);

            assertThat(client.deposit("ada", 5)).isEqualTo(5);
            assertThat(site.logged(" dev.pando.Pando source: shared objects file"))
                    .isNotEmpty();
        }
    }
}
