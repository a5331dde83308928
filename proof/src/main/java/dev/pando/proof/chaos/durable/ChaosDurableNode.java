package dev.pando.proof.chaos.durable;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.pando.cli.Subcommand;
import dev.pando.cluster.Cluster;
import dev.pando.cluster.ClusterConfig;
import dev.pando.cluster.Cookie;
import dev.pando.core.ChildSpec;
import dev.pando.core.ExitException;
import dev.pando.core.Node;
import dev.pando.core.Pid;
import dev.pando.core.Protocols;
import dev.pando.core.Ref;
import dev.pando.core.Resources;
import dev.pando.core.StateStore;
import dev.pando.core.Strategy;
import dev.pando.core.Supervisor;
import dev.pando.horde.DistributedSupervisor;
import dev.pando.horde.Placement;
import dev.pando.horde.SupervisorOptions;
import dev.pando.sql.SqlStateStore;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import javax.sql.DataSource;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// One node of `pando chaos durable`, in a process of its own. Its clients print a line for each answer. When a
/// line comes on standard input, they send nothing more, and the program ends when all have their answers.
@Command(name = "chaos-durable-node", hidden = true)
public final class ChaosDurableNode implements Subcommand, Callable<Integer> {

    static final String ANSWERED = "answered";
    private static final Duration TRY = Duration.ofSeconds(5);
    private static final int AGAIN_MILLIS = 100;

    @Option(names = "--name", required = true)
    private String name = "";

    @Option(names = "--port", required = true)
    private int port;

    @Option(names = "--hosts", required = true, split = ",")
    private List<String> hosts = new ArrayList<>();

    @Option(names = "--cookie-file", required = true)
    private Path cookie = Path.of("");

    @Option(names = "--database", required = true)
    private String database = "";

    @Option(names = "--clients", required = true)
    private int clients;

    @Option(names = "--servers", required = true)
    private int servers;

    @Option(names = "--late")
    private boolean late;

    private volatile boolean over;

    /// Connections that notice within seconds that the database is gone.
    static HikariDataSource connections(String url) {
        HikariConfig pool = new HikariConfig();
        pool.setJdbcUrl(url);
        pool.setMaximumPoolSize(2);
        pool.setConnectionTimeout(1_000);
        pool.setValidationTimeout(1_000);
        pool.setInitializationFailTimeout(-1);
        // HikariCP would ask its first connection, once. If that one is lost, it never makes another one.
        pool.setTransactionIsolation("TRANSACTION_READ_COMMITTED");
        return new HikariDataSource(pool);
    }

    @Override
    public Integer call() throws Exception {
        DataSource connections = connections(database);
        StateStore states = SqlStateStore.open(connections);
        Node node = Node.start(
                name, Protocols.of(ChaosRecord.class), Resources.of(late ? ChaosLateStore.of(states) : states));
        Cluster cluster = Cluster.of(
                node,
                ClusterConfig.of("chaos-durable")
                        .listen("127.0.0.1", port)
                        .hosts(hosts)
                        .cookie(Cookie.ofFile(cookie)));
        DistributedSupervisor records = DistributedSupervisor.of(
                cluster,
                "records",
                SupervisorOptions.of(Placement.consistentHash())
                        .intensity(1_000, Duration.ofSeconds(5))
                        .backOff(Duration.ofMillis(50), Duration.ofSeconds(1)));
        node.start(Supervisor.of(Strategy.REST_FOR_ONE, cluster, records));
        List<Thread> senders = new ArrayList<>();
        for (int i = 0; i < clients; i++) {
            String client = name + "/" + Long.toString(node.incarnation(), 36) + "/" + i;
            String server = "record-" + i % servers;
            senders.add(Thread.ofVirtual().start(() -> send(node, records, client, server)));
        }
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).readLine();
        over = true;
        for (Thread sender : senders) {
            sender.join();
        }
        Runtime.getRuntime().halt(0);
        return 0;
    }

    private void send(Node node, DistributedSupervisor records, String client, String server) {
        for (long number = 1; !over; number++) {
            Ref id = node.newRef();
            while (!isAnswered(node, records, id, server, new ChaosRecord.Enter(client, number))) {
                pause();
            }
            say(ANSWERED + " " + client + " " + server + " " + number);
        }
    }

    private static boolean isAnswered(
            Node node, DistributedSupervisor records, Ref id, String server, ChaosRecord.Enter entry) {
        try {
            Pid pid = records.startOrGet(ChildSpec.of(server, new ChaosRecord(server)))
                    .pid();
            return node.callOnce(id, pid, entry, TRY) == entry.number();
        } catch (ExitException e) {
            return false;
        }
    }

    private static void pause() {
        try {
            Thread.sleep(AGAIN_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void say(String line) {
        synchronized (System.out) {
            System.out.println(line);
            System.out.flush();
        }
    }
}
