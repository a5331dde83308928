package dev.pando.donations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.cluster.Cluster;
import dev.pando.cluster.ClusterConfig;
import dev.pando.cluster.Cookie;
import dev.pando.core.Node;
import dev.pando.core.Resources;
import dev.pando.core.Strategy;
import dev.pando.core.Supervisor;
import dev.pando.donations.DonationRouter.Route;
import dev.pando.donations.DonationRouter.Unrouted;
import dev.pando.horde.Candidate;
import dev.pando.horde.Placement;
import dev.pando.postgres.DatabaseProxy;
import dev.pando.testkit.FreePorts;
import dev.pando.tools.Poll;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;

/// Two nodes, of which one loses its connection to the ledger, but not to the other node.
@Timeout(120)
@Tag("slow")
class CutOffNodeTest {

    private static final String POOLED = "pooled";
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Duration DATABASE = Duration.ofMillis(500);

    private final LedgerServer server = LedgerServer.inMemory();
    private final List<Integer> ports = FreePorts.take(2);
    private final Cookie cookie = Cookie.random();
    private DatabaseProxy proxy;
    private Ledger ledger;
    private Ledger cutOff;
    private Node alpha;
    private Node beta;

    @BeforeEach
    void start(TestInfo test) throws IOException, InterruptedException {
        boolean isPooled = test.getTags().contains(POOLED);
        proxy = new DatabaseProxy(server.config().url());
        LedgerConfig direct = server.config().timeout(DATABASE);
        ledger = Ledger.open(direct);
        cutOff = Ledger.open(new LedgerConfig(
                proxy.url(), direct.user(), direct.password(), direct.connections(), direct.timeout()));
        alpha = node("alpha", 0, ledger, isPooled);
        beta = node("beta", 1, cutOff, isPooled);
        Poll.until(() -> isReady(alpha) && isReady(beta));
    }

    private Node node(String name, int index, Ledger ledger, boolean isPooled) {
        Node node = Node.start(name, DonationProtocols.all(), Resources.of(ledger));
        Cluster cluster = Cluster.of(
                node,
                ClusterConfig.of("test")
                        .cookie(cookie)
                        .label("region", index == 0 ? "us-east" : "eu-west")
                        .hosts(ports.stream().map(port -> "127.0.0.1:" + port).toList())
                        .listen("127.0.0.1", ports.get(index)));
        Workers workers = isPooled
                ? Workers.pooled(cluster, Placement.consistentHash())
                : Workers.horde(cluster, Placement.consistentHash());
        node.start(Supervisor.of(
                Strategy.REST_FOR_ONE,
                cluster.childSpec(),
                workers.childSpec(),
                new DonationRouter(workers).childSpec()));
        return node;
    }

    private static boolean isReady(Node node) {
        return node.call(DonationRouter.NAME, new DonationRouter.Ready(2), LIMIT);
    }

    @AfterEach
    void end() throws IOException {
        alpha.close();
        beta.close();
        ledger.close();
        cutOff.close();
        proxy.close();
        server.close();
    }

    @Test
    void theOthersRunTheWorkersOfANodeThatIsCutOffFromTheLedgerUntilItIsBack() throws InterruptedException {
        List<Donation> donations = donationsOf(beta).limit(9).toList();
        donations
                .subList(0, 3)
                .forEach(donation -> assertThat(send(alpha, donation)).isInstanceOf(Receipt.class));
        assertThat(workers(beta)).hasSize(3);

        proxy.disconnect();

        donations
                .subList(0, 6)
                .forEach(donation -> assertThat(send(alpha, donation)).isInstanceOf(Receipt.class));
        Poll.until(() -> workers(alpha).size() == 6);
        assertThat(send(beta, donations.get(6))).isInstanceOf(Unrouted.class);

        proxy.heal();

        Poll.until(() -> isReady(alpha) && isReady(beta));
        donations
                .subList(6, 9)
                .forEach(donation -> assertThat(send(beta, donation)).isInstanceOf(Receipt.class));
        assertThat(workers(beta)).hasSize(3);
        assertThat(ledger.report().rows()).isEqualTo(9);
    }

    @Test
    @Tag(POOLED)
    void aPooledWorkerGetsTheDonationsOfItsRegionOnlyWhileItReachesTheLedger() throws InterruptedException {
        assertThat(processorOf("before")).isEqualTo(beta.name().toString());

        proxy.disconnect();
        assertThat(processorOf("during")).isEqualTo(alpha.name().toString());

        proxy.heal();
        Poll.until(() -> isReady(alpha) && isReady(beta));
        assertThat(processorOf("after")).isEqualTo(beta.name().toString());
    }

    private String processorOf(String id) {
        assertThat(send(alpha, Samples.donation(id, "USD 5.00"))).isInstanceOf(Receipt.class);
        return ledger.find(id).orElseThrow().node();
    }

    /// Donations whose workers belong on a node.
    private Stream<Donation> donationsOf(Node node) {
        List<Candidate> both = Stream.of(alpha, beta)
                .map(one -> new Candidate(one.name(), Collections.emptySortedMap(), 0))
                .toList();
        return IntStream.iterate(0, i -> i + 1)
                .mapToObj(i -> "d-" + i)
                .filter(id ->
                        Placement.consistentHash().place(id, both).orElseThrow().equals(node.name()))
                .map(id -> Samples.donation(id, "USD 5.00"));
    }

    private static DonationRouter.Routed send(Node by, Donation donation) {
        return by.call(DonationRouter.NAME, new Route(donation, "test", LIMIT), LIMIT.plusSeconds(1));
    }

    private static List<String> workers(Node node) {
        return node.call(DonationRouter.NAME, new DonationRouter.Here(), LIMIT);
    }
}
