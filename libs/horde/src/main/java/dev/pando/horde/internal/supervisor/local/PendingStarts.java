package dev.pando.horde.internal.supervisor.local;

import dev.pando.core.ChildSpec;
import dev.pando.core.ExitReason;
import dev.pando.core.From;
import dev.pando.core.Pid;
import dev.pando.core.Self;
import dev.pando.horde.internal.supervisor.protocol.Entry;
import dev.pando.horde.internal.supervisor.protocol.SupervisorProtocol;
import dev.pando.horde.internal.supervisor.protocol.SupervisorProtocol.Ensured;
import dev.pando.horde.internal.supervisor.replication.Outbox;
import dev.pando.horde.internal.supervisor.replication.Refusal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Callers on this node that wait for a child to run, and the answers to all requests for children. Confined to
/// the server's process.
///
/// Each child has a target: the server that got the last request for it. If the target is lost or does not answer
/// for a while, the request is repeated.
public final class PendingStarts {

    private final Outbox outbox;
    private final Map<String, Request> byId = new LinkedHashMap<>();

    /// One child, and the callers that wait for it.
    public static final class Request {
        private final ChildSpec spec;
        private final List<From<Ensured>> callers = new ArrayList<>();
        private Optional<Pid> target = Optional.empty();
        private long deadlineNanos;
        private boolean ticked;

        private Request(ChildSpec spec, long deadlineNanos) {
            this.spec = spec;
            this.deadlineNanos = deadlineNanos;
        }

        private void add(From<Ensured> caller, long deadline) {
            callers.add(caller);
            if (deadline - deadlineNanos > 0) {
                deadlineNanos = deadline;
            }
        }

        private boolean isOverdue() {
            boolean before = ticked;
            ticked = true;
            return before;
        }

        /// Answers the callers. If the request started the child, only the first caller gets `started`.
        public void answer(Pid pid, boolean started) {
            boolean first = started;
            for (From<Ensured> caller : callers) {
                caller.reply(new Ensured.Runs(pid, first));
                first = false;
            }
        }
    }

    public PendingStarts(Outbox outbox) {
        this.outbox = outbox;
    }

    /// Adds a waiting caller.
    ///
    /// @return whether it is the first caller for the child, so that a request must be sent
    public boolean add(ChildSpec spec, From<Ensured> caller, long deadlineNanos) {
        Request known = byId.get(spec.id());
        if (known != null) {
            known.add(caller, deadlineNanos);
            return false;
        }
        Request request = new Request(spec, deadlineNanos);
        request.add(caller, deadlineNanos);
        byId.put(spec.id(), request);
        return true;
    }

    boolean isOpen(String id) {
        return byId.containsKey(id);
    }

    public List<String> ids() {
        return List.copyOf(byId.keySet());
    }

    /// Notes the server that was asked for a child.
    public void setTarget(String id, Pid server) {
        Request request = byId.get(id);
        if (request != null) {
            request.target = Optional.of(server);
        }
    }

    /// Removes the callers that wait for a child. Answer them, or [put them back][#putBack].
    public Optional<Request> take(String id) {
        return Optional.ofNullable(byId.remove(id));
    }

    /// Lets callers keep waiting. The request for the child must be repeated.
    public void putBack(Request request) {
        request.target = Optional.empty();
        byId.put(request.spec.id(), request);
    }

    /// Notifies a requesting server that the child runs.
    ///
    /// @param requester this server, for the callers on its node, or that of another node
    /// @param started whether the child was started for this requester
    public void answer(Pid requester, Entry running, boolean started) {
        if (requester.equals(Self.pid())) {
            answer(running.id(), running.pid().orElseThrow(), started);
        } else {
            outbox.send(requester, new SupervisorProtocol.Placed(running, started));
        }
    }

    /// Notifies the callers on this node that a child runs.
    void answer(String id, Pid pid, boolean started) {
        take(id).ifPresent(request -> request.answer(pid, started));
    }

    /// Notifies a requesting server that the child did not start.
    public void refuse(Pid requester, String id, ExitReason reason) {
        if (requester.equals(Self.pid())) {
            refuse(id, reason);
        } else {
            Refusal.send(outbox, requester, reason, why -> new SupervisorProtocol.NotPlaced(id, why));
        }
    }

    public void refuse(String id, ExitReason reason) {
        take(id).ifPresent(request -> request.callers.forEach(caller -> caller.reply(new Ensured.NotStarted(reason))));
    }

    /// Makes a requesting server repeat its request.
    public void askAgain(Pid requester, String id) {
        outbox.send(requester, new SupervisorProtocol.AskAgain(id));
    }

    /// Clears the target of all requests that were sent to a lost server.
    public void clearTarget(Pid server) {
        byId.values().forEach(request -> request.target = request.target.filter(target -> !target.equals(server)));
    }

    /// The spec for repeating a request; empty if no caller waits for the child any more.
    public Optional<ChildSpec> again(String id) {
        Optional<Request> open = Optional.ofNullable(byId.get(id));
        open.ifPresent(request -> request.target = Optional.empty());
        return open.map(request -> request.spec);
    }

    /// The children without a target. Each needs a request.
    public List<ChildSpec> unasked() {
        return byId.values().stream()
                .filter(request -> request.target.isEmpty())
                .map(request -> request.spec)
                .toList();
    }

    /// Forgets the children whose callers have all timed out.
    public void expire(long nowNanos) {
        byId.values().removeIf(request -> nowNanos - request.deadlineNanos >= 0);
    }

    /// The children that callers have been waiting for since the previous call. Their requests must be repeated.
    ///
    /// An earlier retry would be unsafe: a short-lived child would run twice if the retry overlapped with the
    /// answer.
    public List<ChildSpec> overdue() {
        List<Request> overdue =
                byId.values().stream().filter(Request::isOverdue).toList();
        overdue.forEach(request -> request.target = Optional.empty());
        return overdue.stream().map(request -> request.spec).toList();
    }
}
