package dev.pando.donations;

import dev.pando.core.ExitException;
import dev.pando.core.Node;
import dev.pando.core.NodeName;
import dev.pando.core.Self;
import dev.pando.horde.Candidate;
import dev.pando.horde.Placement;
import java.time.Duration;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends donations through the routers of several nodes, at most 1,024 at a time.
///
/// Each one goes to the node where [Placement#consistentHash] puts its worker, so it crosses the network once.
/// A donation whose node is lost on the way is sent again through another; the ledger refuses what it has. Only
/// the donations under way are held in memory: the next one is read when another one is done.
public final class DonationImport {

    private static final Logger log = LoggerFactory.getLogger(DonationImport.class);
    /// Each node commits all donations that wait there in one transaction. With this many, some hundred share one.
    static final int UNDER_WAY = 1_024;

    private static final Placement PLACEMENT = Placement.consistentHash();
    private static final Duration ROUTE = Duration.ofSeconds(10);
    private static final Duration GRACE = Duration.ofSeconds(1);
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final Node node;
    private final Supplier<List<NodeName>> targets;
    private final Duration timeout;
    private final AtomicInteger turn = new AtomicInteger();
    private final AtomicLong recorded = new AtomicLong();
    private final AtomicLong refused = new AtomicLong();
    private final AtomicLong different = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();
    private volatile long lastReceiptNanos;
    private volatile boolean stopped;

    /// How far an import has come.
    ///
    /// @param recorded donations that were not in the ledger before
    /// @param refused donations that the ledger had already, among them those sent again after a lost answer
    /// @param different those of the refused whose id the ledger has with other content
    /// @param failed donations that no node could be made to record in time
    public record Progress(long recorded, long refused, long different, long failed) {
        public long done() {
            return recorded + refused + failed;
        }
    }

    /// @param targets the nodes that have a router at present; asked for each donation
    /// @param timeout how long a donation is retried before it counts as failed. Each receipt for another donation
    ///     restarts this time, so a slow cluster fails none
    public DonationImport(Node node, Supplier<List<NodeName>> targets, Duration timeout) {
        this.node = node;
        this.targets = targets;
        this.timeout = timeout;
        this.lastReceiptNanos = now();
    }

    /// Sends all donations and waits until each has met its end.
    ///
    /// @param donations read by one thread at a time, as far as there is room; what it throws ends the import,
    ///     after the donations under way, and is thrown here
    /// @throws InterruptedException when the waiting thread is interrupted; donations under way go on
    public Progress run(Iterator<Donation> donations, String source) throws InterruptedException {
        return run(donations, source, _ -> {});
    }

    /// As [#run(Iterator, String)], and reports each donation that the ledger has confirmed.
    ///
    /// @param receipts is called by many threads at once; an exception of it ends the import, and is thrown here
    public Progress run(Iterator<Donation> donations, String source, Consumer<Receipt> receipts)
            throws InterruptedException {
        CountDownLatch finished = new CountDownLatch(UNDER_WAY);
        Source shared = new Source(donations);
        for (int i = 0; i < UNDER_WAY; i++) {
            node.spawn(() -> {
                try {
                    Optional<Donation> next = shared.next();
                    while (next.isPresent() && !stopped) {
                        send(next.get(), source).ifPresent(receipts);
                        next = shared.next();
                    }
                } catch (RuntimeException e) {
                    shared.fail(e);
                } finally {
                    finished.countDown();
                }
            });
        }
        finished.await();
        shared.rethrow();
        return progress();
    }

    /// Ends the import early: it takes no more donations, and sends none again that it has taken. They count as
    /// nothing; some may be recorded.
    public void stop() {
        stopped = true;
    }

    public Progress progress() {
        return new Progress(recorded.get(), refused.get(), different.get(), failed.get());
    }

    private long now() {
        return node.host().clock().nanos();
    }

    private Optional<Receipt> send(Donation donation, String source) {
        long start = now();
        String why = "no node has a router";
        Optional<NodeName> target = bestTarget(donation);
        while (Math.min(now() - start, now() - lastReceiptNanos) < timeout.toNanos()) {
            if (target.isPresent()) {
                try {
                    var route = new DonationRouter.Route(donation, source, ROUTE);
                    switch (Self.call(DonationRouter.NAME.on(target.get()), route, ROUTE.plus(GRACE))) {
                        case Receipt receipt -> {
                            count(receipt);
                            return Optional.of(receipt);
                        }
                        case DonationRouter.Unrouted(String _, var reason) -> why = reason.describe();
                    }
                } catch (ExitException e) {
                    why = e.reason().describe();
                }
            }
            if (stopped) {
                return Optional.empty();
            }
            Self.sleep(PAUSE);
            target = nextTarget();
        }
        failed.incrementAndGet();
        log.error("donation {} could not be recorded: {}", donation.id(), why);
        return Optional.empty();
    }

    private void count(Receipt receipt) {
        lastReceiptNanos = now();
        (receipt.recorded() ? recorded : refused).incrementAndGet();
        if (!receipt.sameContent()) {
            different.incrementAndGet();
            log.error("donation {} is in the ledger with other content", receipt.donationId());
        }
    }

    private Optional<NodeName> bestTarget(Donation donation) {
        List<Candidate> nodes = targets.get().stream()
                .map(target -> new Candidate(target, Collections.emptySortedMap(), 0))
                .toList();
        return nodes.isEmpty() ? Optional.empty() : PLACEMENT.place(donation.id(), nodes);
    }

    private Optional<NodeName> nextTarget() {
        List<NodeName> nodes = targets.get();
        return nodes.isEmpty()
                ? Optional.empty()
                : Optional.of(nodes.get(Math.floorMod(turn.getAndIncrement(), nodes.size())));
    }

    /// Hands the donations out to many processes.
    private static final class Source {
        private final Iterator<Donation> donations;
        private Optional<RuntimeException> failure = Optional.empty();

        Source(Iterator<Donation> donations) {
            this.donations = donations;
        }

        synchronized Optional<Donation> next() {
            try {
                return failure.isEmpty() && donations.hasNext() ? Optional.of(donations.next()) : Optional.empty();
            } catch (RuntimeException e) {
                fail(e);
                return Optional.empty();
            }
        }

        synchronized void fail(RuntimeException e) {
            failure = Optional.of(e);
        }

        synchronized void rethrow() {
            failure.ifPresent(e -> {
                throw e;
            });
        }
    }
}
