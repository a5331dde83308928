package dev.pando.horde.internal.supervisor;

import dev.pando.core.Pid;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Requests of other nodes that this one has passed on. If the node that was to answer is lost, the requester
/// has to be told: it may not know that node. Confined to the server's process.
final class ForwardedRequests {

    private List<Request> recent = new ArrayList<>();
    private List<Request> older = new ArrayList<>();

    /// @param requester the server that waits for the child
    /// @param server the server that is to answer
    record Request(String id, Pid requester, Pid server) {}

    void passed(Request request) {
        recent.add(request);
    }

    /// Removes the requests that a lost server was to answer.
    List<Request> lost(Pid server) {
        Predicate<Request> unanswered = request -> request.server().equals(server);
        List<Request> lost = Stream.concat(older.stream(), recent.stream())
                .filter(unanswered)
                .toList();
        older.removeIf(unanswered);
        recent.removeIf(unanswered);
        return lost;
    }

    /// Forgets requests that are two ticks old: the requester has asked again by itself.
    void tick() {
        older = recent;
        recent = new ArrayList<>();
    }
}
