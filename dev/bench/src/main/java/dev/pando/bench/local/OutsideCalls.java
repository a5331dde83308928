package dev.pando.bench.local;

import dev.pando.bench.measure.Callers;
import dev.pando.bench.measure.Load;
import dev.pando.bench.measure.Waits;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Plain virtual threads that call a runtime's servers, as the threads of a web server do.
public final class OutsideCalls {

    /// Divides the operations among the callers, each of which has a server to itself.
    ///
    /// @param startCounter starts a server, and returns a blocking call that increments and returns its count
    public static Load of(int callers, Supplier<LongSupplier> startCounter) {
        List<LongSupplier> counters =
                Stream.generate(startCounter).limit(callers).toList();
        long[] counts = new long[callers];
        return operations -> new Callers(callers).together(caller -> {
            LongSupplier counter = counters.get(caller);
            long count = counts[caller];
            for (long left = (operations + caller) / callers; left > 0; left--) {
                Waits.check("the server's count", ++count, counter.getAsLong());
            }
            counts[caller] = count;
        });
    }

    private OutsideCalls() {}
}
