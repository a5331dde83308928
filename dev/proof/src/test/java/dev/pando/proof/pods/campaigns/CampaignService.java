package dev.pando.proof.pods.campaigns;

import dev.pando.cluster.Cluster;
import dev.pando.cluster.ClusterConfig;
import dev.pando.cluster.Cookie;
import dev.pando.cluster.Tls;
import dev.pando.cluster.discovery.Topologies;
import dev.pando.cluster.discovery.Topology;
import dev.pando.core.Application;
import dev.pando.core.ChildSpec;
import dev.pando.core.Node;
import dev.pando.core.Protocols;
import dev.pando.core.Strategy;
import dev.pando.core.Supervisor;
import dev.pando.horde.DistributedSupervisor;
import dev.pando.horde.Placement;
import dev.pando.horde.Router;
import dev.pando.kubernetes.Kubernetes;
import dev.pando.observer.http.ReadinessCheck;
import java.net.InetSocketAddress;
import java.nio.file.Path;

/// An application of a user's own in the pods of the example, with its state in memory.
///
/// It is compiled for the test, with the libraries of this build or of the last release. So it uses nothing
/// that came later, but for `ReadinessCheck.joined`, which the test replaces.
public final class CampaignService {

    private static final Path TLS = Path.of("/etc/pando/tls");
    private static final Path COOKIE = Path.of("/etc/pando/cookie/cookie");

    private CampaignService() {}

    public static void main(String[] arguments) {
        String address = System.getenv("POD_IP");
        Node node = Node.start("donation@" + address, Protocols.of(Campaign.class));
        Cluster cluster = Cluster.of(
                node,
                ClusterConfig.of("donations")
                        .tls(Tls.pem(TLS.resolve("tls.crt"), TLS.resolve("tls.key"), TLS.resolve("ca.crt")))
                        .cookie(Cookie.ofFile(COOKIE))
                        .listen(address, 7800));
        Topologies topologies =
                Topologies.of(cluster, Topology.of("pods", Kubernetes.of("donation", "app=donation-processor")));
        DistributedSupervisor campaigns = DistributedSupervisor.of(cluster, "campaigns", Placement.consistentHash());
        CampaignServer server = new CampaignServer(
                new InetSocketAddress(address, 8080),
                ReadinessCheck.joined(topologies)::problem,
                campaigns,
                Router.byKey(campaigns, Campaign::spec));
        // Stopped in the opposite order: the campaigns move to other nodes while the cluster still runs.
        Supervisor service = Supervisor.of(
                Strategy.REST_FOR_ONE, cluster.childSpec(), topologies.childSpec(), campaigns.childSpec());
        Supervisor tree =
                Supervisor.of(Strategy.ONE_FOR_ONE, ChildSpec.of("http", server), ChildSpec.of("service", service));
        System.exit(Application.of(node, tree).run());
    }
}
