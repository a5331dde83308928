import dev.pando.cluster.Cluster;
import dev.pando.core.Node;
import dev.pando.core.Protocols;
import dev.pando.core.Resources;
import dev.pando.testkit.Simulation;
import java.time.Duration;

class Main {

    static void main() {
        try (Simulation simulation = Simulation.of(1)) {
            Node alpha = simulation.start("alpha", Protocols.of(), Resources.none());
            Node beta = simulation.start("beta", Protocols.of(), Resources.none());
            Cluster cluster = simulation.join(alpha);
            simulation.join(beta);
            boolean met = simulation.until(() -> cluster.nodes().contains(beta.name()), Duration.ofMinutes(1));
            if (!met) {
                throw new IllegalStateException("alpha and beta have not met");
            }
            IO.println("testkit: alpha and beta met after " + Duration.ofNanos(simulation.nanos()));
        }
    }
}
