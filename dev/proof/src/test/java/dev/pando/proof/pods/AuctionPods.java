package dev.pando.proof.pods;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.postgres.PostgresServer;
import dev.pando.tools.Jdbc;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;

/// Runs the auction's manifests under a [Prometheus].
///
/// @param namespaces the prefix of the network's namespaces
/// @param isolated whether the network drops all traffic between the pods
record AuctionPods(String namespaces, Path folder, Image image, boolean isolated) implements NetworkProgram {
    static final Path EXAMPLE = Path.of("../..", "examples", "auction");

    private static final String DATABASE = "auction";
    private static final Duration START_TIMEOUT = Duration.ofMinutes(5);
    private static final Duration REQUEST_INTERVAL = Duration.ofMillis(100);

    @Override
    public long minutesMax() {
        return 20;
    }

    @Override
    public String run() throws Exception {
        Manifests manifests = Manifests.read(EXAMPLE.resolve("kubernetes"), List.of());
        var release = new Kubernetes.Release(image, List.of(), Map.of(), List.of());
        try (Postgres postgres = Postgres.start(DATABASE);
                var kubernetes = new Kubernetes(manifests, folder, namespaces, release, Authority.KeyEncoding.PKCS8);
                var client = new AuctionClient()) {
            kubernetes.scale(manifests.replicas(), START_TIMEOUT);
            try (var prometheus = new Prometheus(folder, kubernetes.resolvConf())) {
                return isolated
                        ? neverMeet(kubernetes, prometheus, client)
                        : restartAndFail(kubernetes, prometheus, client, postgres);
            }
        }
    }

    private static String neverMeet(Kubernetes kubernetes, Prometheus prometheus, AuctionClient client)
            throws Exception {
        prometheus.awaitAlerts("PandoHealthWarning/entities.network", "PandoNodeMissing/members", "PandoSplit");
        List<Long> balances = new ArrayList<>();
        for (Pod pod : kubernetes.pods()) {
            balances.add(client.deposit(pod.address(), "ada"));
        }
        return "balances: " + balances;
    }

    private static String restartAndFail(
            Kubernetes kubernetes, Prometheus prometheus, AuctionClient client, Postgres postgres) throws Exception {
        int replicas = kubernetes.pods().size();
        client.deposit(kubernetes.pods().getFirst().address(), "damaged");
        prometheus.awaitHealthy(replicas);

        Instant start = Instant.now();
        long deposits = restartUnderLoad(kubernetes, client);
        prometheus.awaitHealthy(replicas);
        assertThat(prometheus.alertsSince(start))
                .as("alerts of a rolling restart")
                .isEmpty();
        // The auction has no durable servers and no global registry.
        assertThat(prometheus.emptyPanels())
                .containsExactly(
                        "Health checks that fail",
                        "Calls to workers by outcome",
                        "Latency of workers, 99th percentile",
                        "Nodes with hung workers or failed starts",
                        "Late and dead timers",
                        "Names held",
                        "Lease left");

        // This alert takes longest, so the other faults use the wait.
        kubernetes.scale(replicas - 1, START_TIMEOUT);
        String address = kubernetes.pods().getFirst().address();

        // Since the restart, no node has this account in memory.
        Jdbc.execute(
                () -> DriverManager.getConnection(postgres.server().url(DATABASE), PostgresServer.USER, ""),
                "update pando_entity set state = '\\xffff' where id like '%damaged%'");
        client.post(address, "/deposits?name=damaged", "{\"cents\": 1}", 500);
        prometheus.awaitAlerts("PandoHealthWarning/entities.types");

        // Each attempt to charge that account fails.
        client.post(address, "/auctions/lamp?name=ada", "{\"title\": \"Lamp\", \"seconds\": 20}", 200);
        client.post(address, "/auctions/lamp/bids?name=damaged", "{\"cents\": 1}", 200);
        prometheus.awaitAlerts("PandoHealthWarning/entities.failing");
        assertThat(prometheus.query("pando_jobs_failures_total > 0")).isNotEmpty();

        prometheus.awaitAlerts("PandoNodeMissing/members");
        kubernetes.requireWell();
        return deposits + " deposits during the restart; each fault has fired its alert";
    }

    /// Returns the number of deposits, each of which has succeeded at its first attempt and counts once.
    private static long restartUnderLoad(Kubernetes kubernetes, AuctionClient client) throws Exception {
        var restart = new FutureTask<>(() -> {
            kubernetes.restart(START_TIMEOUT);
            return true;
        });
        Thread.ofPlatform().daemon().start(restart);
        int deposits = 0;
        while (!restart.isDone()) {
            List<Pod> ready = kubernetes.ready();
            assertThat(ready).as("ready pods").isNotEmpty();
            deposits++;
            assertThat(client.deposit(ready.get(deposits % ready.size()).address(), "ada"))
                    .isEqualTo(deposits);
            Thread.sleep(REQUEST_INTERVAL);
        }
        restart.get();
        return deposits;
    }
}
