package dev.pando.entities.internal.turn;

import dev.pando.Inspection;
import dev.pando.entities.internal.base.ShardProtocol.RunningHandler;
import java.time.Duration;
import java.util.Arrays;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// The user's code that a turn waits for, as its shard shows it to an operator. Thread-safe.
public final class RunningCode {

    private static final int STACK_FRAMES_MAX = 200;

    private final UserProcess<?> process;
    private final Supplier<String> activity;
    private final long item;
    private final long startNanos;
    private volatile boolean endRequested;

    RunningCode(UserProcess<?> process, Supplier<String> activity, long item, long startNanos) {
        this.process = process;
        this.activity = activity;
        this.item = item;
        this.startNanos = startNanos;
    }

    /// With `endsIfHung`, the [Watchdog] then ends code that has been running for long enough.
    public RunningHandler describe(long nowNanos, boolean endsIfHung) {
        Duration time = Duration.ofNanos(nowNanos - startNanos);
        boolean hung = time.compareTo(Watchdog.HUNG_THRESHOLD) >= 0;
        if (hung && endsIfHung) {
            endRequested = true;
        }
        String stack = Arrays.stream(process.stack())
                .limit(STACK_FRAMES_MAX)
                .map(StackTraceElement::toString)
                .collect(Collectors.joining("\n"));
        return new RunningHandler(new Inspection.Handler(activity.get(), time, hung, stack), item);
    }

    boolean isEndRequested() {
        return endRequested;
    }
}
