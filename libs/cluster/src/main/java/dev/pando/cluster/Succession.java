package dev.pando.cluster;

import dev.pando.core.Pid;
import dev.pando.core.Self;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Keeps servers that follow one another from changing at the same time what they share with callers on their node.
///
/// A server that is killed is dead to all others at once, and is started again, while its thread may still finish what
/// it is doing. So its successor waits for that, and whatever the former server would go on with is not done any more.
///
/// @hidden
public final class Succession {

    /// What a server does with one message takes no longer, unless code of a user hangs.
    private static final Duration MESSAGE_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(1);

    private final Duration limit;
    private @Nullable Pid server;
    private boolean busy;

    public Succession() {
        this(MESSAGE_TIMEOUT);
    }

    /// @param limit how long a successor waits
    Succession(Duration limit) {
        this.limit = limit;
    }

    /// Has the calling server take over and begin.
    ///
    /// @throws IllegalStateException when the former one is still busy after 5 seconds
    public <T> T begin(Supplier<T> first) {
        long end = Self.node().host().clock().nanos() + limit.toNanos();
        while (!take(Self.pid())) {
            if (Self.node().host().clock().nanos() - end >= 0) {
                throw new IllegalStateException("the server before " + Self.pid() + " is still busy after "
                        + limit.toMillis() + " ms: it may hang in code that was given to it");
            }
            Self.sleep(POLL_INTERVAL);
        }
        try {
            return first.get();
        } finally {
            leave();
        }
    }

    /// Does what the calling server has to do next, unless another one has taken over.
    public void step(Runnable what) {
        if (enter(Self.pid())) {
            try {
                what.run();
            } finally {
                leave();
            }
        }
    }

    private synchronized boolean take(Pid successor) {
        if (busy) {
            return false;
        }
        server = successor;
        busy = true;
        return true;
    }

    private synchronized boolean enter(Pid caller) {
        if (!caller.equals(server)) {
            return false;
        }
        busy = true;
        return true;
    }

    private synchronized void leave() {
        busy = false;
    }
}
