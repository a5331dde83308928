package dev.pando.compat.cluster;

import static java.util.stream.Collectors.joining;

import dev.pando.Pando;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.postgresql.ds.PGSimpleDataSource;

/// The part of a node that both builds of [RollingDeployIT] share. It deposits until its standard input ends, prints
/// the total of all accounts, and shuts down gracefully.
public final class DepositNode {

    static final String CONFIRMED = "confirmed ";
    static final String FAILED = "failed ";
    static final String CENTS = "cents ";
    static final String POINTS = "points ";
    static final String RECEIPTS = "receipts ";
    static final int ACCOUNTS = 40;

    private static final int CALLERS = 2;

    /// Leaves the processors to the nodes that start.
    private static final Duration CALL_INTERVAL = Duration.ofMillis(50);

    /// The calls of one build.
    public interface Client {
        /// Adds a cent, and a point if the build has points.
        void deposit(Pando pando, int account, String receipt);

        Statement show(Pando pando, int account);
    }

    /// The state of an account, with a space before each receipt.
    public record Statement(long cents, long points, String receipts) {}

    private final Pando pando;
    private final Client client;
    private final String name;
    private final AtomicInteger deposits = new AtomicInteger();
    private volatile boolean isStopping;

    private DepositNode(Pando pando, Client client, String name) {
        this.pando = pando;
        this.client = client;
        this.name = name;
    }

    /// Runs a node.
    ///
    /// @param arguments the JDBC URL, the port, and the name with which its receipts begin
    public static void run(String[] arguments, Class<?> kind, Client client) throws IOException, InterruptedException {
        var database = new PGSimpleDataSource();
        database.setURL(arguments[0]);
        try (Pando pando = Pando.builder(kind)
                .cluster(config -> config.listen("127.0.0.1", Integer.parseInt(arguments[1])))
                .start(database)) {
            var node = new DepositNode(pando, client, arguments[2]);
            List<Thread> callers = Stream.generate(() -> Thread.ofVirtual().start(node::deposit))
                    .limit(CALLERS)
                    .toList();
            System.in.transferTo(OutputStream.nullOutputStream());
            node.isStopping = true;
            for (Thread caller : callers) {
                caller.join();
            }
            node.printTotal();
        }
    }

    private void deposit() {
        while (!isStopping) {
            int number = deposits.incrementAndGet();
            String receipt = name + "-" + number;
            try {
                client.deposit(pando, number % ACCOUNTS, receipt);
                IO.println(CONFIRMED + receipt);
            } catch (RuntimeException e) {
                IO.println(FAILED + receipt + ": " + e);
            }
            LockSupport.parkNanos(CALL_INTERVAL.toNanos());
        }
    }

    private void printTotal() {
        List<Statement> all = IntStream.range(0, ACCOUNTS)
                .mapToObj(account -> client.show(pando, account))
                .toList();
        IO.println(CENTS + all.stream().mapToLong(Statement::cents).sum());
        IO.println(POINTS + all.stream().mapToLong(Statement::points).sum());
        IO.println(RECEIPTS
                + all.stream().map(Statement::receipts).collect(joining()).strip());
    }
}
