package dev.pando.proof.pods;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.proof.chaos.testbed.Network;
import dev.pando.proof.chaos.testbed.PlannedFault;
import dev.pando.tools.Command;
import dev.pando.tools.Tools;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// The auction example as it is shipped: its image, its manifests, its Compose file, and the alerts and dashboard.
@Tag("thorough")
@Timeout(1300)
final class AuctionPodsIT {
    /// Keeps the pods' logs after a failure.
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @TempDir
    private static Path imageFolder;

    private static Image image;

    /// Deposits a cent through each instance.
    record Deposits(Compose compose) implements NetworkProgram {
        @Override
        public String run() throws Exception {
            try (var client = new AuctionClient()) {
                return compose.run(address -> client.deposit(address, "ada"));
            }
        }
    }

    @BeforeAll
    static void build() throws IOException {
        Stage.needTools();
        Tools.need(Stage.has("prometheus"), "no prometheus (Debian: apt-get install prometheus)");
        image = Images.auction(imageFolder);
    }

    @Test
    void aRollingRestartFiresNoAlertButAMissingNodeFailingJobsAndAnUnreadableStateDo() throws Exception {
        assertThat(run(List.of(), prefix -> new AuctionPods(prefix, folder, image, false)))
                .contains("each fault has fired its alert");
    }

    @Test
    void podsThatNeverMeetFireAlertsAndShareEachEntity() throws Exception {
        List<Integer> pods = List.of(2, 3, 4);
        List<PlannedFault.Way> blocked = pods.stream()
                .flatMap(from -> pods.stream().filter(to -> !to.equals(from)).map(to -> new PlannedFault.Way(from, to)))
                .toList();

        assertThat(run(blocked, prefix -> new AuctionPods(prefix, folder, image, true)))
                .contains("balances: [1, 2, 3]");
    }

    @Test
    void theInstancesOfTheComposeFileShareEachEntity() throws Exception {
        assertThat(run(List.of(), prefix -> new Deposits(new Compose(prefix, folder, AuctionPods.EXAMPLE, image))))
                .contains("answers: [1, 2, 3]");
    }

    @Test
    void theImageHonoursJavaOpts() throws Exception {
        Images.assertJvmOptions(image);
    }

    @Test
    void theImageDoesNotStartWithoutADatabase() throws Exception {
        List<String> container =
                image.container(Map.of(), Map.of("JAVA_OPTS", "-Xmx256m -XX:TieredStopAtLevel=1"), List.of());

        Command.Result result =
                Command.of("unshare", "--net").with(container).mergeErrors().run(Duration.ofMinutes(3));

        assertThat(result.exit()).isOne();
        assertThat(result.out()).contains("spring.datasource.url");
    }

    /// The imitation does not evaluate selectors.
    @Test
    void theServicesAndTheDisruptionBudgetSelectThePods() throws IOException {
        Manifests manifests = Manifests.read(AuctionPods.EXAMPLE.resolve("kubernetes"), List.of());
        Map<String, String> labels = manifests.template().getMetadata().getLabels();

        assertThat(manifests.all(Service.class))
                .map(service -> service.getSpec().getSelector())
                .isEqualTo(List.of(labels, labels));
        assertThat(manifests.all(PodDisruptionBudget.class))
                .map(budget -> budget.getSpec().getSelector().getMatchLabels())
                .isEqualTo(List.of(labels));
    }

    private String run(List<PlannedFault.Way> blocked, Function<String, NetworkProgram> program) throws Exception {
        // One namespace for the test, and two for each pod.
        try (Network network = new Network(7)) {
            network.open();
            network.addAll();
            network.cut(blocked);
            return NetworkProgram.run(program.apply(network.prefix()), network, folder, true);
        }
    }
}
