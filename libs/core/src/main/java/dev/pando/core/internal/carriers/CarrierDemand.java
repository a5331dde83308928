package dev.pando.core.internal.carriers;

import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;

/// Counts the JVM's virtual threads that may each need a spare carrier, because they run code that may compute or
/// block in native code for minutes. A platform thread would need none, but an interrupt does not end its socket reads.
public final class CarrierDemand {

    private static final AtomicInteger THREADS = new AtomicInteger();

    private CarrierDemand() {}

    /// Counts the calling thread while it runs the code.
    public static <T> T during(Callable<T> code) throws Exception {
        THREADS.incrementAndGet();
        try {
            return code.call();
        } finally {
            THREADS.decrementAndGet();
        }
    }

    public static int threads() {
        return THREADS.get();
    }
}
