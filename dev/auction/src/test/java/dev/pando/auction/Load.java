package dev.pando.auction;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/// Bidders who compete in long auctions, and a buyer and a seller who trade in short ones.
final class Load implements AutoCloseable {

    /// So many that each instance holds some. They fit on one page.
    static final List<String> AUCTIONS =
            IntStream.range(0, 12).mapToObj(i -> "long-" + i).toList();

    static final String BUYER = "buyer";
    static final String SELLER = "seller";
    static final long FUNDS = 1_000_000;

    private static final int BIDDERS = 8;
    private static final Duration BID_INTERVAL = Duration.ofMillis(100);
    private static final Duration TRADE_DURATION = Duration.ofSeconds(3);

    /// @param number counts the accepted bids of its auction from 1
    record Bid(String auction, long number, long cents) {}

    private final Client client;
    private final AtomicLong price = new AtomicLong();
    private final Queue<Bid> accepted = new ConcurrentLinkedQueue<>();
    private final AtomicLong traded = new AtomicLong();
    private final List<CompletableFuture<Void>> users = new ArrayList<>();
    private volatile boolean running = true;

    Load(Client client) {
        this.client = client;
        AUCTIONS.forEach(auction -> client.open(auction, SELLER, Duration.ofDays(1)));
        client.deposit(BUYER, FUNDS);
        IntStream.range(0, BIDDERS).forEach(i -> repeat(BID_INTERVAL, () -> bid("bidder-" + i)));
        repeat(TRADE_DURATION, this::trade);
    }

    private void bid(String bidder) {
        long cents = price.incrementAndGet();
        String auction = AUCTIONS.get((int) (cents % AUCTIONS.size()));
        client.bid(auction, bidder, cents)
                .ifPresent(lot -> accepted.add(new Bid(auction, lot.get("bids").asLong(), cents)));
    }

    private void trade() {
        String auction = "short-" + price.incrementAndGet();
        client.open(auction, SELLER, TRADE_DURATION);
        client.bid(auction, BUYER, 1).ifPresent(_ -> traded.incrementAndGet());
    }

    private void repeat(Duration interval, Runnable request) {
        Runnable loop = () -> {
            while (running) {
                request.run();
                LockSupport.parkNanos(interval.toNanos());
            }
        };
        users.add(CompletableFuture.runAsync(loop, Thread::startVirtualThread));
    }

    /// Throws the error of a user who has given up.
    List<Bid> accepted() {
        users.stream().filter(CompletableFuture::isDone).forEach(CompletableFuture::join);
        return List.copyOf(accepted);
    }

    /// The cents that the buyer has bid successfully, and so owes the seller.
    long traded() {
        return traded.get();
    }

    /// Returns when each open request has its answer.
    void finish() {
        running = false;
        users.forEach(CompletableFuture::join);
    }

    @Override
    public void close() {
        running = false;
    }
}
