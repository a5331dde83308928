package dev.pando.observer;

import dev.pando.core.ExitReason;
import dev.pando.core.Node;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Counts and times the calls that a node makes, by the type of the server.
///
/// ```java
/// new CallMeters(node).bindTo(metrics);
/// ```
///
/// The timer `pando.calls` measures what the caller waits for: the network, the mailbox, the handler and the commit of
/// a durable server. Its tags are `node`, `outcome` (`ok`, `timeout` or `error`) and `server`. The server is the
/// top-level class that declares the request: `shop.Cart` for `shop.Cart.Add`. Servers after the first 200 share the
/// value `other`. Pando's internal calls are left out. A node reports to one registry, the one that was bound last.
public final class CallMeters implements MeterBinder {

    private static final int SERVERS_MAX = 200;
    private static final Duration[] BUCKETS =
            Stream.of(1, 5, 25, 100, 500, 1_000, 5_000).map(Duration::ofMillis).toArray(Duration[]::new);

    private final Node node;

    public CallMeters(Node node) {
        this.node = node;
    }

    private record Timers(Timer ok, Timer timeout, Timer error) {
        Timer of(@Nullable ExitReason failure) {
            return failure == null ? ok : failure instanceof ExitReason.Timeout ? timeout : error;
        }
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        Map<String, Timers> byServer = new ConcurrentHashMap<>();
        Map<Class<?>, Optional<Timers>> byRequest = new ConcurrentHashMap<>();
        Function<Class<?>, Optional<Timers>> register = request -> server(request)
                .map(server -> byServer.size() < SERVERS_MAX || byServer.containsKey(server) ? server : "other")
                .map(server -> byServer.computeIfAbsent(server, _ -> timers(registry, server)));
        node.observeCalls((request, nanos, failure) -> {
            Optional<Timers> timers = byRequest.get(request);
            if (timers == null) {
                timers = byRequest.computeIfAbsent(request, register);
            }
            if (timers.isPresent()) {
                timers.get().of(failure).record(nanos, TimeUnit.NANOSECONDS);
            }
        });
    }

    private static Optional<String> server(Class<?> request) {
        String name = request.getName();
        boolean internal = name.startsWith("dev.pando.core.")
                || name.startsWith("dev.pando.cluster.")
                || name.startsWith("dev.pando.observer.console.")
                || name.startsWith("dev.pando.observer.http.")
                || (name.startsWith("dev.pando.") && name.contains(".internal."));
        int nested = name.indexOf('$');
        return internal ? Optional.empty() : Optional.of(nested < 0 ? name : name.substring(0, nested));
    }

    private Timers timers(MeterRegistry registry, String server) {
        return new Timers(
                timer(registry, server, "ok"), timer(registry, server, "timeout"), timer(registry, server, "error"));
    }

    /// One series of the timer, for calls that the node does not report itself.
    ///
    /// @hidden
    public Timer timer(MeterRegistry registry, String server, String outcome) {
        return Timer.builder("pando.calls")
                .description("calls that this node has made, from the request to the outcome")
                .tags("node", node.name().toString(), "server", server, "outcome", outcome)
                .serviceLevelObjectives(BUCKETS)
                .register(registry);
    }
}
