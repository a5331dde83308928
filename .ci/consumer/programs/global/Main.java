import dev.pando.cluster.*;
import dev.pando.core.*;
import dev.pando.global.*;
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
        GlobalRegistry names = GlobalRegistry.of(
                cluster,
                "names",
                GlobalConfig.voters("alpha").directory(Files.createTempDirectory(Path.of("target"), "log")));
        ProcessBody work = () -> {
            IO.println("global: " + names.trans("payouts", Duration.ofSeconds(20), token -> "granted " + token));
            Application.stop(node);
        };
        Supervisor tree = Supervisor.of(
                Strategy.REST_FOR_ONE,
                cluster.childSpec(),
                names.childSpec(),
                ChildSpec.of("work", work).restart(Restart.TRANSIENT));
        System.exit(Application.of(node, tree).run());
    }
}
