package dev.pando.core;

import dev.pando.core.spi.Clock;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The call of a process of another node. Its answer goes to its ref, and its slot stays empty.
final class RemoteRequest extends Request {

    private final Ref ref;
    /// After it nobody waits for the answer any more.
    private final long deadlineNanos;
    /// The processes that wait for the caller, each for the next, and the caller itself.
    private final List<Pid> chain;

    private volatile boolean over;

    RemoteRequest(Ref ref, Object message, long deadlineNanos, List<Pid> chain, @Nullable Repeatable repeatable) {
        super(message, null, repeatable);
        this.ref = ref;
        this.deadlineNanos = deadlineNanos;
        this.chain = chain;
    }

    @Override
    Ref ref() {
        return ref;
    }

    @Override
    List<Pid> remoteChain() {
        return chain;
    }

    @Override
    void release() {
        over = true;
        super.release();
    }

    /// News that the caller has given up may be late.
    @Override
    boolean isOver(Clock clock) {
        return over || clock.nanos() - deadlineNanos >= 0;
    }
}
