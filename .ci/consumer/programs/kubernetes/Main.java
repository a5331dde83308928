import com.sun.net.httpserver.HttpServer;
import dev.pando.cluster.*;
import dev.pando.cluster.discovery.*;
import dev.pando.core.*;
import dev.pando.kubernetes.*;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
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
        HttpServer api = apiServer();
        URI address = URI.create("http://127.0.0.1:" + api.getAddress().getPort());
        Topologies topologies = Topologies.of(
                cluster,
                Topology.of(
                        "pods",
                        Kubernetes.of("alpha", "app=consumer")
                                .namespace("shop")
                                .master(address)
                                .port(port)));
        ProcessBody work = () -> {
            while (topologies.status().getFirst().answered().isEmpty()) {
                Self.sleep(Duration.ofMillis(20));
            }
            IO.println("kubernetes: found " + topologies.status().getFirst().answer());
            api.stop(0);
            Application.stop(node);
        };
        Supervisor tree = Supervisor.of(
                Strategy.REST_FOR_ONE,
                cluster.childSpec(),
                topologies.childSpec(),
                ChildSpec.of("work", work).restart(Restart.TRANSIENT));
        System.exit(Application.of(node, tree).run());
    }

    /// Stands in for the API server, and knows no pod.
    private static HttpServer apiServer() throws IOException {
        byte[] pods = """
            {"apiVersion": "discovery.k8s.io/v1", "kind": "EndpointSliceList", "metadata": {}, "items": []}
            """.getBytes();
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", exchange -> {
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, pods.length);
            exchange.getResponseBody().write(pods);
            exchange.close();
        });
        server.start();
        return server;
    }
}
