package dev.pando.horde.internal;

import dev.pando.core.Notice;
import dev.pando.core.Self;
import dev.pando.core.spi.Clock;
import dev.pando.core.wire.Payload;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.function.Consumer;

/// Work on many children, done a slice at a time, so that the server handles its other messages in between.
/// Confined to the server's process.
public final class Slices {

    private static final int CHILDREN_MAX = 256;
    private static final Duration TIME_MAX = Duration.ofMillis(20);

    /// The next slice, which waits behind the messages that have arrived meanwhile.
    public record Next(Slices work) implements Notice {
        public void run() {
            work.isScheduled = false;
            work.run();
        }
    }

    private final Clock clock;
    private final Consumer<Payload> action;
    private final Runnable afterSlice;
    private final SequencedSet<Payload> waiting = new LinkedHashSet<>();
    private boolean isScheduled;

    /// @param action must read the child's record anew, which may have changed while it waited
    public Slices(Clock clock, Consumer<Payload> action, Runnable afterSlice) {
        this.clock = clock;
        this.action = action;
        this.afterSlice = afterSlice;
    }

    public void add(Payload key) {
        waiting.add(key);
    }

    public boolean isEmpty() {
        return waiting.isEmpty();
    }

    /// Does a slice now, unless one is running or scheduled.
    public void run() {
        if (isScheduled || waiting.isEmpty()) {
            return;
        }
        isScheduled = true;
        long end = clock.nanos() + TIME_MAX.toNanos();
        for (int done = 0; done < CHILDREN_MAX && !waiting.isEmpty() && clock.nanos() - end < 0; done++) {
            action.accept(waiting.removeFirst());
        }
        afterSlice.run();
        isScheduled = !waiting.isEmpty();
        if (isScheduled) {
            Self.send(Self.pid(), new Next(this));
        }
    }
}
