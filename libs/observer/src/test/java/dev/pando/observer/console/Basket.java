package dev.pando.observer.console;

import dev.pando.core.Cast;
import dev.pando.core.ChildSpec;
import dev.pando.core.GenServer;
import dev.pando.core.Self;
import dev.pando.core.Step;
import dev.pando.horde.DistributedSupervisor;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;

/// A worker that a test can make hot, slow, hung or crashing.
record Basket() implements GenServer<Basket.Message, Integer> {

    static final String SECRET = "Ada Lovelace";

    sealed interface Message extends Cast {}

    /// Blocks the handler, and repeats itself.
    record Reprice(Duration time) implements Message {}

    record Pay(String customer) implements Message {}

    static final Message HOT = new Reprice(Duration.ofMillis(1));
    static final Message SLOW = new Reprice(Duration.ofMillis(400));
    static final Message HANG = new Reprice(Duration.ofHours(1));
    static final Message CRASH = new Pay(SECRET);

    static ChildSpec spec(String id) {
        return ChildSpec.of(id, new Basket());
    }

    static String id(int number) {
        return "cart-%05d".formatted(number);
    }

    /// Starts the workers with the numbers below a count, on real nodes.
    static void startAll(DistributedSupervisor supervisor, int count) {
        int threads = 50;
        try (var pool = Executors.newVirtualThreadPerTaskExecutor()) {
            IntStream.range(0, threads)
                    .forEach(first -> pool.execute(() -> {
                        for (int number = first; number < count; number += threads) {
                            supervisor.startOrGet(spec(id(number)));
                        }
                    }));
        }
    }

    @Override
    public Integer init() {
        return 0;
    }

    @Override
    public Step<Integer> handle(Message message, Integer state) {
        switch (message) {
            case Reprice(Duration time) -> Self.sleep(time);
            case Pay(String customer) -> throw new IllegalStateException(customer + " has no card");
        }
        Self.cast(Self.pid(), message);
        return Step.noReply(state);
    }
}
