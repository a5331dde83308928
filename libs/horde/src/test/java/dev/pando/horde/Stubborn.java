package dev.pando.horde;

import dev.pando.core.ChildSpec;
import dev.pando.core.ExitReason;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;

/// A child that does not stop when it is told to; it has a moment to do so.
record Stubborn(String id) implements WorkerVariant {

    static ChildSpec spec(String id) {
        return ChildSpec.of(id, new Stubborn(id)).shutdown(Duration.ofMillis(50));
    }

    @Override
    public Census init() {
        return new Worker(id).init();
    }

    @Override
    public void terminate(ExitReason reason, Census census) throws InterruptedException {
        new Worker(id).terminate(reason, census);
        new CountDownLatch(1).await();
    }
}
