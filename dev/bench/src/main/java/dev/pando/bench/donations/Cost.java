package dev.pando.bench.donations;

import dev.pando.bench.child.MeasuredProcess;
import java.time.Duration;
import java.util.List;

/// The time that some work took.
///
/// @param processor the processor time of this process and of others, which other work on the machine changes
///     little
record Cost(double seconds, Duration processor) {

    @FunctionalInterface
    interface Work {
        void run() throws InterruptedException;
    }

    /// Does some work, in which other processes take part.
    static Cost of(List<MeasuredProcess> others, Work work) throws InterruptedException {
        Duration before = processorTime(others);
        long start = System.nanoTime();
        work.run();
        return new Cost((System.nanoTime() - start) / 1e9, processorTime(others).minus(before));
    }

    static Duration processorTime(List<MeasuredProcess> others) {
        return others.stream()
                .map(MeasuredProcess::processorTime)
                .reduce(MeasuredProcess.processorTime(ProcessHandle.current()), Duration::plus);
    }
}
