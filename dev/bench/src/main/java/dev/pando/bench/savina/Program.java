package dev.pando.bench.savina;

import dev.pando.bench.measure.Load;
import dev.pando.bench.measure.Waits;

/// A program with its sizes. One run starts all its processes, exchanges all messages, and stops the processes.
///
/// The algorithm, the sizes and the number of messages are the same in each runtime and each run.
public sealed interface Program permits Big, Banking, Philosophers, Chameneos {

    /// The result of a correct run.
    long expected();

    /// One run in one runtime.
    @FunctionalInterface
    interface Run {
        long result() throws Exception;
    }

    /// A load whose operation is one run, and which checks each result.
    default Load load(Run run) {
        long expected = expected();
        String what = "the result of " + this;
        return operations -> {
            for (long i = 0; i < operations; i++) {
                Waits.check(what, expected, run.result());
            }
        };
    }
}
