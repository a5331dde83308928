package dev.pando.core;

import dev.pando.core.internal.ReplySlot;
import dev.pando.core.spi.Clock;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A call in a mailbox, and the slot for its answer. Both are one object, to keep a call small.
class Request extends ReplySlot {

    private final Object message;
    private final @Nullable Pid caller;
    /// The call that the caller was handling when it made this one, if any.
    private final @Nullable Request cause;
    private final @Nullable Repeatable repeatable;
    /// The ref of the call's [From]. Assigned when the server defers its reply.
    private volatile @Nullable Ref ref;
    /// The server that has deferred its reply to this call.
    private volatile @Nullable LocalProcess keeper;

    /// The id of a request, which all its retries share, and whether more retries may come.
    static final class Repeatable {

        private final Ref id;
        private final long untilNanos;
        private final AnswerRetention retention;
        private volatile boolean received;

        /// @param untilNanos when the caller gives up
        Repeatable(Ref id, long untilNanos, AnswerRetention retention) {
            this.retention = retention;
            this.id = id;
            this.untilNanos = untilNanos;
        }

        Ref id() {
            return id;
        }

        long untilNanos() {
            return untilNanos;
        }

        AnswerRetention retention() {
            return retention;
        }

        /// The caller has its answer.
        void received() {
            received = true;
        }

        boolean mayComeAgain(long nowNanos) {
            return !received && nowNanos - untilNanos < 0;
        }
    }

    /// The call of a thread of this node.
    ///
    /// @param caller the calling process; null for a plain thread
    Request(Object message, @Nullable LocalProcess caller, @Nullable Repeatable repeatable) {
        this.message = message;
        this.caller = caller == null ? null : caller.pid;
        this.cause = caller == null ? null : caller.current();
        this.repeatable = repeatable;
    }

    Object message() {
        return message;
    }

    /// The ref that a remote or deferred answer carries; null for most calls, which a local server answers
    /// directly.
    @Nullable
    Ref ref() {
        return ref;
    }

    /// The chain of processes blocked on a call from another node, with the caller last.
    List<Pid> remoteChain() {
        return List.of();
    }

    /// The id and retry period of the request; null if it is never retried.
    @Nullable
    Repeatable repeatable() {
        return repeatable;
    }

    /// The caller has the answer.
    void received() {
        if (repeatable != null) {
            repeatable.received();
        }
    }

    @Nullable
    Ref id() {
        return repeatable == null ? null : repeatable.id();
    }

    void ref(Ref given) {
        ref = given;
    }

    /// Notes that the server defers its reply. Returns `false` if the server has ended.
    boolean keep(LocalProcess server) {
        keeper = server;
        return server.addOpen(this);
    }

    /// Notes that the call is answered, has failed, or was abandoned by its caller.
    void release() {
        LocalProcess keeping = keeper;
        if (keeping != null) {
            keeping.removeOpen(this);
        }
    }

    /// Whether nobody waits for the answer any more: the call was answered, or the caller has given up.
    boolean isOver(Clock clock) {
        return outcome() != null;
    }

    /// Whether this call would deadlock, because the server is in the chain of processes that wait for it.
    boolean closesCycle(Pid server, Clock clock) {
        if (cause == null && remoteChain().isEmpty()) {
            return false;
        }
        for (Request request = this; request != null; request = request.causeStillWaitedFor(clock)) {
            if (server.equals(request.caller) || request.remoteChain().contains(server)) {
                return true;
            }
        }
        return false;
    }

    private @Nullable Request causeStillWaitedFor(Clock clock) {
        return cause == null || cause.isOver(clock) ? null : cause;
    }

    /// The chain of processes blocked on this call: each waits for the next, and the caller is last.
    private List<Pid> chain(Clock clock) {
        List<Pid> chain = new ArrayList<>(remoteChain());
        Request before = causeStillWaitedFor(clock);
        if (before != null) {
            chain.addAll(before.chain(clock));
        }
        if (caller != null) {
            chain.add(caller);
        }
        return chain;
    }

    /// The chain of processes that will be blocked on a call that this process or plain thread is about to make.
    static List<Pid> chain(@Nullable LocalProcess caller, Clock clock) {
        if (caller == null) {
            return List.of();
        }
        Request handled = caller.current();
        List<Pid> chain = handled == null || handled.isOver(clock) ? new ArrayList<>() : handled.chain(clock);
        chain.add(caller.pid);
        return chain;
    }

    /// The failure for a call that is refused because it would deadlock.
    ExitReason cycle(Pid server, Clock clock) {
        List<Pid> chain = chain(clock);
        StringBuilder text = new StringBuilder("call cycle: ");
        chain.subList(Math.max(0, chain.indexOf(server)), chain.size())
                .forEach(pid -> text.append(pid).append(" -> "));
        text.append(server).append("; make one of the calls a cast, or answer later with Self.from");
        return ExitReason.Other.of(text.toString());
    }
}
