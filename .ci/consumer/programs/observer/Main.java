import dev.pando.cluster.*;
import dev.pando.core.*;
import dev.pando.observer.*;
import io.micrometer.core.instrument.simple.*;

class Main {

    static void main(String[] arguments) throws Exception {
        Node node = Node.start("alpha");
        int port = Integer.parseInt(arguments[0]);
        Cluster cluster = Cluster.of(
                node,
                ClusterConfig.of("consumer")
                        .cookie(new Cookie("known to tests only"))
                        .listen("127.0.0.1", port));
        ClusterMonitor monitor = ClusterMonitor.of(cluster, new SimpleMeterRegistry(), MonitorConfig.of(1));
        ProcessBody work = () -> {
            IO.println("observer: " + monitor.health());
            Application.stop(node);
        };
        Supervisor tree = Supervisor.of(
                Strategy.REST_FOR_ONE,
                cluster.childSpec(),
                monitor.childSpec(),
                ChildSpec.of("work", work).restart(Restart.TRANSIENT));
        System.exit(Application.of(node, tree).run());
    }
}
