package dev.pando.bench.check;

import dev.pando.bench.local.LocalSubject;
import dev.pando.bench.local.OutsideCalls;
import dev.pando.bench.measure.Load;
import dev.pando.bench.measure.Waits;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;

/// Virtual threads that take requests from a queue: what somebody would write without Pando.
final class PlainThreads implements LocalSubject {

    private static final int CHILDREN = 10;

    private sealed interface Request {}

    private record Next(CompletableFuture<Long> reply) implements Request {}

    private record Hit() implements Request {}

    private final List<Thread> servers = new ArrayList<>();

    private BlockingQueue<Request> counter() {
        BlockingQueue<Request> requests = new LinkedBlockingQueue<>();
        servers.add(Thread.ofVirtual().start(() -> count(requests)));
        return requests;
    }

    private static void count(BlockingQueue<Request> requests) {
        long count = 0;
        try {
            while (true) {
                Request request = requests.take();
                count++;
                if (request instanceof Next(CompletableFuture<Long> reply)) {
                    reply.complete(count);
                }
            }
        } catch (InterruptedException e) {
            // The measurement is over.
        }
    }

    private static long next(BlockingQueue<Request> counter) {
        CompletableFuture<Long> reply = new CompletableFuture<>();
        counter.add(new Next(reply));
        return reply.join();
    }

    private interface Body {
        void run() throws Exception;
    }

    private static void inThread(Body body) throws InterruptedException {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        Thread.ofVirtual().start(() -> {
            try {
                body.run();
                done.complete(true);
            } catch (Throwable failure) {
                // Any failure invalidates the measurement.
                done.completeExceptionally(failure);
            }
        });
        Waits.result(done);
    }

    @Override
    public Load call(int callers) {
        BlockingQueue<Request> counter = counter();
        return operations -> inThread(() -> {
            long before = next(counter);
            long last = before;
            for (long i = 0; i < operations; i++) {
                last = next(counter);
            }
            Waits.check("calls", operations, last - before);
        });
    }

    @Override
    public Load outside(int callers) {
        return OutsideCalls.of(callers, () -> {
            BlockingQueue<Request> counter = counter();
            return () -> next(counter);
        });
    }

    @Override
    public Load cast() {
        BlockingQueue<Request> counter = counter();
        return operations -> inThread(() -> {
            long before = next(counter);
            for (long i = 0; i < operations; i++) {
                counter.put(new Hit());
            }
            Waits.check("casts", operations, next(counter) - before - 1);
        });
    }

    @Override
    public Load spawn() {
        return operations -> inThread(() -> {
            BlockingQueue<Hit> born = new LinkedBlockingQueue<>();
            for (long i = 0; i < operations; i++) {
                Thread.ofVirtual().start(() -> born.add(new Hit()));
                born.take();
            }
        });
    }

    @Override
    public Load skynet(int leaves) {
        return operations -> inThread(() -> {
            for (long i = 0; i < operations; i++) {
                Waits.check("sum of the leaves", (long) leaves * (leaves - 1) / 2, sum(0, leaves));
            }
        });
    }

    private static long sum(int first, int leaves) {
        if (leaves == 1) {
            return first;
        }
        int share = leaves / CHILDREN;
        List<CompletableFuture<Long>> sums = new ArrayList<>();
        for (int child = 0; child < CHILDREN; child++) {
            int from = first + child * share;
            sums.add(CompletableFuture.supplyAsync(() -> sum(from, share), Thread::startVirtualThread));
        }
        return sums.stream().mapToLong(CompletableFuture::join).sum();
    }

    @Override
    public void close() {
        servers.forEach(Thread::interrupt);
    }
}
