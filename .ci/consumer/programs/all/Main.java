import dev.pando.cluster.*;
import dev.pando.core.*;
import dev.pando.donations.*;
import dev.pando.global.*;
import dev.pando.horde.*;
import dev.pando.observer.*;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

class Main {

    static void main(String[] arguments) throws Exception {
        Node node = Node.start("alpha");
        int port = Integer.parseInt(arguments[0]);
        Cluster cluster = Cluster.of(
                node,
                ClusterConfig.of("consumer")
                        .cookie(new Cookie("known to tests only"))
                        .listen("127.0.0.1", port));
        HordeRegistry names = HordeRegistry.of(cluster, "names");
        Path log = Files.createTempDirectory(Path.of("target"), "log");
        GlobalRegistry grants = GlobalRegistry.of(
                cluster, "grants", GlobalConfig.voters("alpha").directory(log));
        ClusterMonitor monitor = ClusterMonitor.of(cluster, new SimpleMeterRegistry(), MonitorConfig.of(1));
        ProcessBody work = () -> {
            Self.register(names, "work", 1);
            try (LedgerServer ledger = LedgerServer.inMemory()) {
                IO.println("all: "
                        + grants.trans("ledger", Duration.ofSeconds(20), token -> ledger.config() + " for " + token));
            }
            Application.stop(node);
        };
        Supervisor tree = Supervisor.of(
                Strategy.REST_FOR_ONE,
                cluster.childSpec(),
                names.childSpec(),
                grants.childSpec(),
                monitor.childSpec(),
                ChildSpec.of("work", work).restart(Restart.TRANSIENT));
        System.exit(Application.of(node, tree).run());
    }
}
