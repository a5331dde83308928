package dev.pando.bench.entities;

import dev.pando.bench.entities.EntitiesReport.Figure;
import dev.pando.bench.measure.Callers;
import dev.pando.bench.measure.Waits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/// Kills the older of two other nodes, and at once changes every account through the node in this JVM. A new node
/// replaces the killed one before the next round. Ten thousand accounts leave a shard out with a probability of
/// 0.006 %.
final class Failover {

    private static final int NODES = 3;

    /// Passes over all accounts before each kill, for the compiler of the new node.
    private static final int WARM_UP_PASSES = 5;

    private final PandoNode node;
    private final int accounts;
    private long balance;

    private Failover(PandoNode node, int accounts) {
        this.node = node;
        this.accounts = accounts;
    }

    static List<Figure> measure(String url, EntitiesBench.Settings settings, Consumer<String> log)
            throws IOException, InterruptedException {
        List<Double> healthy = new ArrayList<>();
        List<Double> killed = new ArrayList<>();
        try (FarNodes far = new FarNodes()) {
            far.start(EntityJvm.PANDO.command(url));
            try (PandoNode node = new PandoNode(url)) {
                Failover failover = new Failover(node, settings.entities());
                for (int round = 1; round <= settings.rounds(); round++) {
                    far.start(EntityJvm.PANDO.command(url));
                    node.awaitBalance(NODES);
                    for (int pass = 0; pass < WARM_UP_PASSES; pass++) {
                        failover.millisForAll(() -> {});
                    }
                    healthy.add(failover.millisForAll(() -> {}));
                    killed.add(failover.millisForAll(far::killOldest));
                    log.accept(String.format(
                            Locale.ROOT,
                            "failover, round %d: %,.0f ms, and %,.0f ms without a kill",
                            round,
                            killed.getLast(),
                            healthy.getLast()));
                }
            }
        }
        String title = String.format(Locale.ROOT, "ms until %,d entities answer", settings.entities());
        return List.of(
                Figure.of(title + " after a kill", killed, List.of()),
                Figure.of(title + " without a kill", healthy, List.of()));
    }

    /// The time from the start of a fault until each account has confirmed one more deposit.
    private double millisForAll(Runnable fault) throws InterruptedException {
        long expected = ++balance;
        long begun = System.nanoTime();
        fault.run();
        new Callers(accounts)
                .secondsFor(accounts, id -> Waits.check("a balance", expected, node.deposit(String.valueOf(id), 1)));
        return (System.nanoTime() - begun) / 1e6;
    }
}
