package dev.pando.horde.internal.supervisor;

import dev.pando.core.Pid;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Requests of other nodes that this node has forwarded. If their target is lost, this node must notify the
/// requester, which may not know the target. Confined to the server's process.
final class ForwardedRequests {

    private List<Request> recent = new ArrayList<>();
    private List<Request> older = new ArrayList<>();

    /// @param requester the server that waits for the child
    /// @param server the server to which the request was forwarded
    record Request(String id, Pid requester, Pid server) {}

    void add(Request request) {
        recent.add(request);
    }

    /// Removes the requests that were forwarded to a lost server.
    List<Request> removeSentTo(Pid server) {
        Predicate<Request> unanswered = request -> request.server().equals(server);
        List<Request> lost = Stream.concat(older.stream(), recent.stream())
                .filter(unanswered)
                .toList();
        older.removeIf(unanswered);
        recent.removeIf(unanswered);
        return lost;
    }

    /// Forgets requests that are two calls of this method old, because the requester has retried by then.
    void tick() {
        older = recent;
        recent = new ArrayList<>();
    }
}
