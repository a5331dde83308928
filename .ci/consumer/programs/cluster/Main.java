import dev.pando.cluster.*;
import dev.pando.core.*;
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
        ProcessBody work = () -> {
            IO.println("cluster: joined " + cluster.awaitMembers(1, Duration.ofSeconds(20)));
            Application.stop(node);
        };
        Supervisor tree = Supervisor.of(
                Strategy.REST_FOR_ONE,
                cluster.childSpec(),
                ChildSpec.of("work", work).restart(Restart.TRANSIENT));
        System.exit(Application.of(node, tree).run());
    }
}
