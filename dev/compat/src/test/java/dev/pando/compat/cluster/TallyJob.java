package dev.pando.compat.cluster;

import dev.pando.Job;
import dev.pando.core.Self;
import java.util.concurrent.Semaphore;

/// Adds 1 to its [Tally]. A JVM of release 0.3 never loads this class.
record TallyJob() implements Job<Tally.Count> {

    static void start(Tally tally) {
        tally.effects().start(new TallyJob());
    }

    @Override
    public Tally.Count run(String id) throws InterruptedException {
        Semaphore gate = Self.resource(Tally.Outside.class).gate();
        gate.acquire();
        gate.release();
        return new Tally.Count();
    }

    @Override
    public Tally.Count failed(String error) {
        throw new IllegalStateException(error);
    }
}
