import dev.pando.cluster.*;
import dev.pando.core.*;
import dev.pando.horde.*;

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
        DistributedSupervisor workers = DistributedSupervisor.of(cluster, "workers", Placement.consistentHash());
        ProcessBody work = () -> {
            IO.println("horde: " + Self.register(names, "work", 1) + ", " + workers.lookup("worker"));
            Application.stop(node);
        };
        Supervisor tree = Supervisor.of(
                Strategy.REST_FOR_ONE,
                cluster.childSpec(),
                names.childSpec(),
                workers.childSpec(),
                ChildSpec.of("work", work).restart(Restart.TRANSIENT));
        System.exit(Application.of(node, tree).run());
    }
}
