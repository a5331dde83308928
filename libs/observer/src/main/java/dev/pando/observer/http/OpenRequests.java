package dev.pando.observer.http;

import com.sun.net.httpserver.HttpExchange;
import dev.pando.core.Node;
import dev.pando.core.internal.Pause;
import dev.pando.core.internal.lifecycle.NodeDrain;
import dev.pando.core.internal.lifecycle.NodeLifecycle;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Lets the requests of an [HttpEndpoint] finish before its node stops. Thread-safe.
final class OpenRequests implements NodeDrain.Part {

    /// As long as a move waits for a deferred reply.
    private static final Duration WAIT_MAX = Duration.ofSeconds(5);

    private final Node node;
    private final Map<HttpExchange, Thread> open = new ConcurrentHashMap<>();

    OpenRequests(Node node) {
        this.node = node;
    }

    void add(HttpExchange exchange) {
        open.put(exchange, Thread.currentThread());
    }

    void remove(HttpExchange exchange) {
        open.remove(exchange);
    }

    @Override
    public boolean needsDrain(boolean isJvmEnding) {
        return !open.isEmpty();
    }

    /// Later requests do not extend the wait, since they may never cease.
    @Override
    public void drain(Duration limit, boolean isJvmEnding) {
        open.values().removeIf(NodeLifecycle.of(node)::isClosedBy);
        List<HttpExchange> begun = List.copyOf(open.keySet());
        var _ = Pause.until(
                node, () -> Collections.disjoint(open.keySet(), begun), Collections.min(List.of(limit, WAIT_MAX)));
        begun.forEach(open::remove);
    }

    @Override
    public boolean runsProcesses() {
        return false;
    }
}
