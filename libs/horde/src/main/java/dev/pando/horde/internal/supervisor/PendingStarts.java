package dev.pando.horde.internal.supervisor;

import dev.pando.core.ChildSpec;
import dev.pando.core.ExitReason;
import dev.pando.core.From;
import dev.pando.core.Pid;
import dev.pando.core.Self;
import dev.pando.horde.internal.supervisor.SupervisorProtocol.Ensured;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Callers on this node that wait for a child to run, and the answers to all requests for children. Confined to
/// the server's process.
///
/// Each child has a target: the server that was asked for it last. If that one is lost, or does not answer for
/// a while, the child is asked for again.
final class PendingStarts {

    private final Map<String, Request> byId = new LinkedHashMap<>();

    /// One child, and the callers that wait for it.
    static final class Request {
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

        /// Answers the callers. Only the first one is told that it has started the child, if one has.
        void answer(Pid pid, boolean started) {
            boolean first = started;
            for (From<Ensured> caller : callers) {
                caller.reply(new Ensured.Runs(pid, first));
                first = false;
            }
        }
    }

    /// Has a caller wait.
    ///
    /// @return whether it is the first one to wait for the child, which then has to be asked for
    boolean add(ChildSpec spec, From<Ensured> caller, long deadlineNanos) {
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

    List<String> ids() {
        return List.copyOf(byId.keySet());
    }

    /// Notes the server that was asked for a child.
    void asked(String id, Pid server) {
        Request request = byId.get(id);
        if (request != null) {
            request.target = Optional.of(server);
        }
    }

    /// Removes the callers that wait for a child. They are to be answered, or [put back][#putBack].
    Optional<Request> take(String id) {
        return Optional.ofNullable(byId.remove(id));
    }

    /// Has callers wait on. The child is to be asked for again.
    void putBack(Request request) {
        request.target = Optional.empty();
        byId.put(request.spec.id(), request);
    }

    /// Tells a server that has asked for a child that it runs.
    ///
    /// @param requester this server, for the callers on its node, or that of another node
    /// @param started whether the child was started for this requester
    void answer(Pid requester, Entry running, boolean started) {
        if (requester.equals(Self.pid())) {
            answer(running.id(), running.pid().orElseThrow(), started);
        } else {
            Self.cast(requester, new SupervisorProtocol.Placed(running, started));
        }
    }

    /// Tells the callers on this node that a child runs.
    void answer(String id, Pid pid, boolean started) {
        take(id).ifPresent(request -> request.answer(pid, started));
    }

    /// Tells a server that has asked for a child that it does not start.
    void refuse(Pid requester, String id, ExitReason reason) {
        if (requester.equals(Self.pid())) {
            refuse(id, reason);
        } else {
            Refusal.send(requester, reason, why -> new SupervisorProtocol.NotPlaced(id, why));
        }
    }

    void refuse(String id, ExitReason reason) {
        take(id).ifPresent(request -> request.callers.forEach(caller -> caller.reply(new Ensured.NotStarted(reason))));
    }

    /// A server is lost: the children that it was asked for have no target.
    void lost(Pid server) {
        byId.values().forEach(request -> request.target = request.target.filter(target -> !target.equals(server)));
    }

    /// The spec of a child that is to be asked for again; empty if no caller waits for it any more.
    Optional<ChildSpec> again(String id) {
        Optional<Request> open = Optional.ofNullable(byId.get(id));
        open.ifPresent(request -> request.target = Optional.empty());
        return open.map(request -> request.spec);
    }

    /// The children without a target. Each is to be asked for.
    List<ChildSpec> unasked() {
        return byId.values().stream()
                .filter(request -> request.target.isEmpty())
                .map(request -> request.spec)
                .toList();
    }

    /// Forgets the children whose callers have all run into their deadlines.
    void expire(long nowNanos) {
        byId.values().removeIf(request -> nowNanos - request.deadlineNanos >= 0);
    }

    /// The children that callers have waited for since the last call of this. Each is to be asked for again.
    ///
    /// Not earlier: a child that ends at once would run twice if it is asked for again while the answer is
    /// under way.
    List<ChildSpec> overdue() {
        List<Request> overdue =
                byId.values().stream().filter(Request::isOverdue).toList();
        overdue.forEach(request -> request.target = Optional.empty());
        return overdue.stream().map(request -> request.spec).toList();
    }
}
