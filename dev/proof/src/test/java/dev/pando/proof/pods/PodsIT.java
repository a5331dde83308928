package dev.pando.proof.pods;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.tools.TestEffort;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The example for Kubernetes, as it is shipped: the donation service with its image, its manifests and a
/// PostgreSQL, and the configurations of nodes. The test does what Kubernetes would, see [Kubernetes].
///
/// `.ci/thorough PodsIT` runs all of it; with `MAVEN_ARGS=-Dpando.rounds=10` the pods are restarted ten times,
/// and upgraded from the last release ten times.
@Tag("thorough")
@Timeout(900)
final class PodsIT {

    private static final int BRIEF = 45;

    @TempDir
    private Path folder;

    @TempDir
    private static Path imageFolder;

    private static Image image;

    @BeforeAll
    static void build() throws IOException {
        Stage.needTools();
        image = Images.service(imageFolder);
    }

    @Test
    void theImageHonoursJavaOpts() throws Exception {
        Images.assertJvmOptions(image);
    }

    @Test
    void aRollingRestartLosesNoDonation() throws Exception {
        assertThat(new Stage(folder, image).restarts(1).run()).contains("each recorded once");
    }

    @Test
    @Timeout(2700)
    void rollingRestartsAndScalingLoseNoDonation() throws Exception {
        int rounds = TestEffort.rounds(1);

        assertThat(new Stage(folder, image).restarts(rounds).scales(5, 2, 3).run())
                .contains("each recorded once");
    }

    @Test
    void anApplicationOfOnesOwnKeepsWhatItHasInMemory(@TempDir Path own) throws Exception {
        assertThat(new Stage(folder, Images.campaigns(own))
                        .restarts(1)
                        .scales(5, 3)
                        .run())
                .contains("each recorded once");
    }

    static IntStream upgrades() {
        return IntStream.rangeClosed(1, TestEffort.rounds(1));
    }

    /// The sums are in memory only, so each old node has to hand them over.
    @ParameterizedTest
    @MethodSource("upgrades")
    void podsOfTheLastReleaseAreReplacedOneAfterTheOther(int upgrade, @TempDir Path released, @TempDir Path own)
            throws Exception {
        String outcome = new Stage(folder, Images.campaignsOfTheLastRelease(released), Images.campaigns(own))
                .restarts(1)
                .run();

        System.err.println("upgrade " + upgrade + " from the last release: " + outcome.strip());
        assertThat(outcome).contains("each recorded once");
    }

    @ParameterizedTest
    @ValueSource(strings = {"kubernetes.conf", "kubernetes-dns.conf", "kubernetes-srv.conf"})
    void nodesWithAConfigurationOfTheExamplesMeet(String configuration) throws Exception {
        assertThat(new Stage(folder, image).configuration(configuration).run()).contains("3 nodes have met");
    }

    /// What the README says of these lines.
    @ParameterizedTest
    @CsvSource({
        "name: POD_IP, '', 0, ${POD_IP}",
        // The next pod is stopped while the last one still starts.
        "readinessProbe:, '', 10, 'is ready, and nobody listens there'",
        "publishNotReadyAddresses: true, kubernetes-dns.conf, 0, has had no answer yet",
        // The address of the service, where no node is.
        "clusterIP: None, kubernetes-dns.conf, 0, all nodes meet"
    })
    void aManifestThatLacksALineFails(String line, String configuration, int slow, String failure) throws Exception {
        Stage stage = new Stage(folder, image).configuration(configuration).without(line);

        assertThat(stage.slow(slow).limit(BRIEF).restarts(1).fail()).contains(failure);
    }
}
