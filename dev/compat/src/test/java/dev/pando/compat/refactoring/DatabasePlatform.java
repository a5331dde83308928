package dev.pando.compat.refactoring;

import dev.pando.Pando;
import dev.pando.compat.Waits;
import dev.pando.testkit.FreePorts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;

/// Real nodes in this JVM, on SQLite or PostgreSQL.
final class DatabasePlatform implements Platform {

    private static final Duration ROUND_TIME = Duration.ofSeconds(2);
    private static final Duration IDLE_TIME = Duration.ofMillis(500);

    private final Function<Pando.Builder, Pando> launcher;
    private final List<Pando> started = new ArrayList<>();

    /// @param launcher starts a node on the database
    DatabasePlatform(Function<Pando.Builder, Pando> launcher) {
        this.launcher = launcher;
    }

    @Override
    public boolean hasConnections() {
        return true;
    }

    @Override
    public Node start(Pando.Builder builder) {
        int port = FreePorts.take(1).getFirst();
        started.add(launcher.apply(builder.shutdownHook(false).cluster(config -> config.listen("127.0.0.1", port))));
        return new RealNode(started.getLast());
    }

    private record RealNode(Pando pando) implements Node {
        @Override
        public <T> T call(Function<Pando, T> code) {
            return code.apply(pando);
        }

        @Override
        public void abort(Consumer<Pando> code, Duration after) {
            var task = new FutureTask<>(() -> code.accept(pando), true);
            Thread thread = Thread.ofVirtual().start(task);
            LockSupport.parkNanos(after.toNanos());
            thread.interrupt();
            Waits.until("the interrupted code ends", task::isDone);
            stop();
        }

        @Override
        public void stop() {
            pando.close();
        }
    }

    @Override
    public Duration roundTime() {
        return ROUND_TIME;
    }

    @Override
    public void idle() {
        LockSupport.parkNanos(IDLE_TIME.toNanos());
    }

    @Override
    public void close() {
        started.forEach(Pando::close);
    }
}
