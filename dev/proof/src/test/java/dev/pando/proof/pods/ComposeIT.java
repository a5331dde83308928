package dev.pando.proof.pods;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.pando.proof.chaos.testbed.Network;
import dev.pando.tools.Tools;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The example for Docker Compose. There is no Docker in this test: see [Compose].
@Timeout(300)
final class ComposeIT {

    @Test
    void onlyThisMachineReachesTheNodesAndNobodyTheDatabase() throws IOException {
        JsonNode services = Compose.read().get("services");

        assertThat(services.properties()).hasSize(4).allSatisfy(service -> {
            JsonNode ports = service.getValue().path("ports");
            if (service.getKey().equals(Compose.DATABASE)) {
                assertThat(ports).isEmpty();
            } else {
                assertThat(ports)
                        .singleElement()
                        .satisfies(port -> assertThat(port.asText()).matches("127\\.0\\.0\\.1:808[1-3]:8080"));
            }
        });
        assertThat(services.at("/postgres/environment/POSTGRES_USER").asText()).isEqualTo(Postgres.USER);
    }

    @Tag("thorough")
    @Test
    void theNodesRecordADonationOnceAndShutDownGracefully(@TempDir Path folder, @TempDir Path images) throws Exception {
        Tools.need(Network.obstacle().map(why -> "the network of the containers " + why));
        try (Network network = new Network(4)) {
            network.open();
            network.addAll();
            Compose compose = new Compose(network.prefix(), folder, Images.service(images));

            assertThat(NetworkProgram.run(compose, network, folder, true)).contains("answers: [201, 200, 200]");
        }
    }
}
