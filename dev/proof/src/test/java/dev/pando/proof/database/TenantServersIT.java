package dev.pando.proof.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.EntityException;
import dev.pando.Pando;
import dev.pando.postgres.PostgresServer;
import dev.pando.proof.database.TenantNode.Account;
import dev.pando.testkit.FreePorts;
import dev.pando.tools.Command;
import dev.pando.tools.Jdbc;
import dev.pando.tools.Poll;
import dev.pando.tools.Tools;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tenants on two PostgreSQL servers, of which the first also has the shared database. Each region has a node in this
/// JVM, through which its tenants pay, and one in a JVM of its own.
@Tag("thorough")
@Timeout(900)
final class TenantServersIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final List<String> REGIONS = List.of("db1", "db2");
    private static final int TENANTS = 8;
    private static final int TRANSFERS_PER_PHASE = 10;

    private record Region(String name, PostgresServer server, Pando node, Process jvm) {}

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final Map<Account, Long> balances = new ConcurrentHashMap<>();
    private final Map<Account, Integer> transfers = new ConcurrentHashMap<>();
    private volatile boolean isOver;

    @TempDir
    Path folder;

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable resource : opened) {
            resource.close();
        }
    }

    @Test
    void transfersSurviveKillsAndTheTenantsOfOneServerContinueWithoutTheOther() throws Exception {
        PostgresServer first = startServer();
        Jdbc.execute(TenantNode.source(first.url(PostgresServer.USER))::getConnection, "create database shared");
        List<Region> regions = List.of(
                start(REGIONS.getFirst(), first, first.url("shared")),
                start(REGIONS.getLast(), startServer(), first.url("shared")));
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        opened.push(threads::shutdownNow);
        List<Future<?>> payers = new ArrayList<>();
        for (Region region : regions) {
            accounts(region).forEach(account -> payers.add(threads.submit(() -> pay(region.node(), account))));
        }
        regions.forEach(this::awaitProgress);

        for (List<Region> pair : List.of(regions, regions.reversed())) {
            Region down = pair.getFirst();
            Region up = pair.getLast();
            down.server().kill();
            awaitProgress(up);
            assertThat(up.server().query("select distinct holder from pando_entity_shard where holder <> 0"))
                    .hasSize(2);
            assertThat(up.jvm().destroyForcibly().waitFor(TIMEOUT)).isTrue();
            awaitProgress(up);
            down.server().start();
            regions.forEach(this::awaitProgress);
        }

        isOver = true;
        for (Future<?> payer : payers) {
            payer.get();
        }
        for (Region region : regions) {
            Poll.until(
                    "all credits have left " + region.name(),
                    TIMEOUT,
                    () -> region.server()
                            .query("select nr from pando_entity_item")
                            .isEmpty());
        }
        regions.forEach(this::audit);
    }

    /// Pays tenants of both servers, and repeats each transfer until it is confirmed.
    private void pay(Pando node, Account from) {
        var random = new SplittableRandom(from.hashCode());
        for (int key = 0; !isOver; key++) {
            var transfer = new Account.Transfer(
                    new Account(REGIONS.get(key % 2), random.nextInt(TENANTS)), random.nextLong(1, 1_000_000));
            String idempotencyKey = "transfer " + key;
            Poll.until(idempotencyKey, TIMEOUT, () -> {
                try {
                    node.callOnce(idempotencyKey, from, transfer);
                    return true;
                } catch (EntityException _) {
                    return false;
                }
            });
            balances.merge(from, -transfer.cents(), Long::sum);
            balances.merge(transfer.to(), transfer.cents(), Long::sum);
            transfers.merge(from, 1, Integer::sum);
        }
    }

    private void awaitProgress(Region region) {
        Map<Account, Integer> before = Map.copyOf(transfers);
        for (Account account : accounts(region)) {
            Poll.until(
                    account + " pays",
                    TIMEOUT,
                    () -> transfers.getOrDefault(account, 0) >= before.getOrDefault(account, 0) + TRANSFERS_PER_PHASE);
        }
        var newcomer = new Account(
                region.name(),
                TENANTS + before.values().stream().mapToInt(Integer::intValue).sum());
        region.node().call(new Account(region.name(), -1), new Account.Transfer(newcomer, 1));
        Poll.untilEqual(
                "a credit within " + region.name(), 1L, () -> region.node().state(newcomer));
    }

    private void audit(Region region) {
        for (Account account : accounts(region)) {
            Poll.untilEqual(
                    account.toString(),
                    balances.getOrDefault(account, 0L),
                    () -> region.node().state(account));
        }
        Poll.untilEqual(
                "the regions on the server",
                List.of("pando/" + region.name()),
                () -> region.server().query("select name from pando_entity_cluster"));
    }

    private static List<Account> accounts(Region region) {
        return IntStream.range(0, TENANTS)
                .mapToObj(tenant -> new Account(region.name(), tenant))
                .toList();
    }

    private PostgresServer startServer() throws Exception {
        Tools.need(PostgresServer.programs().isPresent(), PostgresServer.MISSING);
        PostgresServer server = PostgresServer.create(
                PostgresServer.programs().orElseThrow(),
                Files.createTempDirectory(folder, "postgres"),
                FreePorts.take(1).getFirst());
        opened.push(server);
        server.start();
        return server;
    }

    private Region start(String name, PostgresServer server, String shared) throws Exception {
        String own = server.url(PostgresServer.USER);
        Pando node = TenantNode.start(name, own, shared);
        opened.push(node);
        Path log = folder.resolve(name + ".log");
        Process jvm = Command.smallJvm(128)
                .mainClass(TenantNode.class, name, own, shared)
                .start(log);
        opened.push(() -> jvm.destroyForcibly().waitFor(TIMEOUT));
        Poll.until(log + " says ready", TIMEOUT, () -> Files.readString(log).contains(TenantNode.READY));
        return new Region(name, server, node, jvm);
    }
}
