package dev.pando.entities.internal;

import dev.pando.EntityException;
import dev.pando.EntityException.Reason;
import dev.pando.core.BackOff;
import dev.pando.core.ExitException;
import dev.pando.core.ExitReason;
import dev.pando.core.Node;
import dev.pando.core.Pid;
import dev.pando.core.RemoteName;
import dev.pando.core.Self;
import dev.pando.entities.internal.Client.Request;
import dev.pando.entities.internal.ShardProtocol.Answer;
import dev.pando.entities.internal.ShardProtocol.Failure;
import dev.pando.entities.internal.ShardProtocol.Forgotten;
import dev.pando.entities.internal.ShardProtocol.Invoke;
import dev.pando.entities.internal.ShardProtocol.RequestId;
import dev.pando.entities.internal.ShardProtocol.Unavailable;
import dev.pando.entities.internal.ShardProtocol.Value;
import dev.pando.sql.internal.entities.Key;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Carries requests to the entities of one or more homes, and retries until they answer. Thread-safe.
final class Route {

    private static final Logger log = LoggerFactory.getLogger(Route.class);

    private static final BackOff RETRIES = new BackOff(Duration.ofMillis(4), Duration.ofMillis(150));

    /// An attempt with less time would only time out, and so put the outcome in doubt.
    private static final Duration ATTEMPT_TIMEOUT_MIN = Duration.ofMillis(50);

    private static final Duration START_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration WARNING_INTERVAL = Duration.ofSeconds(45);

    /// A request retries after this time in any case, because the probes may fail for a cause that it does not share.
    private static final BackOff THROTTLE_TIMEOUTS = new BackOff(Duration.ofSeconds(2), Duration.ofSeconds(8));

    private final EntityRuntime runtime;
    private final Node node;
    private final OpenRequests numbers;
    private final SendQueue sends;
    private final RetryThrottle throttle;

    Route(EntityRuntime runtime, OpenRequests numbers) {
        this.runtime = runtime;
        this.node = runtime.node();
        this.numbers = numbers;
        this.throttle = new RetryThrottle(node, runtime.settings().shards);
        this.sends = new SendQueue(node, request -> invoke(request, List.of(), Node.FOREVER));
    }

    /// Queues a one-way request.
    void send(Request request) {
        if (!sends.add(request, runtime.settings().callTimeout)) {
            throw unavailable(request, "too many one-way requests of this node wait", false);
        }
    }

    int waitingSends() {
        return sends.size();
    }

    /// As [#invoke], once the entity has handled the earlier one-way requests.
    byte[] invokeAfterSends(Request request, Duration timeout) {
        long start = runtime.nanos();
        if (!sends.awaitEarlier(request.key(), timeout)) {
            throw unavailable(request, "earlier one-way requests to it still wait", false);
        }
        return invoke(request, List.of(), timeout.minusNanos(runtime.nanos() - start));
    }

    /// An attempt has no timeout of its own. If its shard or its node is lost, the call fails at once or after the
    /// failure timeout, and a slow handler gains nothing from a second attempt.
    byte[] invoke(Request request, List<String> callers, Duration timeout) {
        Key key = request.key();
        long deadline = runtime.nanos() + timeout.toNanos();
        RequestId id = numbers.open(key, request.payloads().size());
        try {
            int attempts = 0;
            int pauses = 0;
            long warnedNanos = runtime.nanos();
            while (true) {
                long left = Math.max(deadline - runtime.nanos(), 1);
                var invoke = new Invoke(
                        key, request.mode(), request.payloads(), id, request.idempotencyKey(), callers, left);
                Answer answer = attempt(runtime, request.address().region(), invoke, key.shard() + attempts++);
                if (!(answer instanceof Unavailable)) {
                    throttle.answered(key.shard());
                }
                switch (answer) {
                    case Value(byte[] value) -> {
                        return value;
                    }
                    case Failure failure -> throw failed(failure);
                    case Forgotten(long lowestAccepted) -> {
                        if (id.inDoubt()) {
                            throw unavailable(request, "it has forgotten this request", true);
                        }
                        numbers.close(key, id);
                        numbers.skipTo(lowestAccepted);
                        id = numbers.open(key, request.payloads().size());
                    }
                    case Unavailable(String cause, boolean inDoubt) -> {
                        id = new RequestId(id.caller(), id.number(), id.lowestOpen(), id.inDoubt() || inDoubt);
                        backOff(request, cause, id.inDoubt(), pauses++, deadline);
                        if (runtime.nanos() - warnedNanos >= WARNING_INTERVAL.toNanos()) {
                            warnedNanos = runtime.nanos();
                            log.warn("a request to {} still waits: {}", key, cause);
                        }
                    }
                }
            }
        } finally {
            numbers.close(key, id);
        }
    }

    /// Sends a request once: to its shard if this node runs the home, and otherwise to a [Gateway].
    ///
    /// @param choice selects the gateway
    static Answer attempt(EntityRuntime runtime, String region, Invoke invoke, int choice) {
        long deadline = runtime.nanos() + invoke.timeoutNanos();
        Optional<Home> home = runtime.home(region);
        boolean sent = false;
        try {
            if (home.isEmpty()) {
                Optional<RemoteName> gateway = runtime.gateways().choose(region, choice);
                if (gateway.isEmpty()) {
                    return new Unavailable(runtime.gateways().whyNone(region), false);
                }
                sent = true;
                return runtime.node()
                        .call(gateway.get(), new Gateway.Forward(invoke), Duration.ofNanos(invoke.timeoutNanos()));
            }
            long startNanos = Math.min(invoke.timeoutNanos(), START_TIMEOUT.toNanos());
            Pid shard = home.get().shards().find(invoke.key().shard(), Duration.ofNanos(startNanos));
            long left = Math.max(deadline - runtime.nanos(), 1);
            sent = true;
            return runtime.node().call(shard, invoke.with(invoke.key(), left), Duration.ofNanos(left));
        } catch (ExitException e) {
            if (Self.inProcess()) {
                Self.checkpoint();
            }
            String cause = sent && e.reason() instanceof ExitReason.Timeout
                    ? "no answer came in time. Its handler may be blocked or overloaded"
                    : (home.isEmpty() ? "its region" : "its shard") + " cannot be reached (" + e.reason() + ")";
            return new Unavailable(cause, sent);
        }
    }

    /// Waits before the next attempt, or throws if there is none.
    private void backOff(Request request, String cause, boolean inDoubt, int pauses, long deadline) {
        long now = runtime.nanos();
        long wait = Math.min(
                deadline - now - ATTEMPT_TIMEOUT_MIN.toNanos(),
                THROTTLE_TIMEOUTS.delay(pauses).toNanos());
        throttle.awaitTurn(request.key().shard(), now + wait);
        if (node.isClosed()) {
            throw closed(node, request, inDoubt ? Reason.UNKNOWN_OUTCOME : Reason.UNAVAILABLE);
        }
        long base = RETRIES.delay(pauses).toNanos();
        long pause = base / 2 + node.host().entropy().random().nextLong(base);
        if (deadline - runtime.nanos() < pause + ATTEMPT_TIMEOUT_MIN.toNanos()) {
            throw unavailable(request, cause, inDoubt);
        }
        if (!runtime.sleep(Duration.ofNanos(pause))) {
            throw unavailable(request, "the calling thread was interrupted", inDoubt);
        }
    }

    private static EntityException failed(Failure failure) {
        return new EntityException(
                failure.rejected() ? Reason.REJECTED : Reason.FAILED,
                failure.message(),
                failure.stackTrace().isEmpty() ? null : new HandlerException(failure.stackTrace()));
    }

    private EntityException unavailable(Request request, String cause, boolean inDoubt) {
        String database = runtime.home(request.address().region())
                .flatMap(home -> home.lease()
                        .outage()
                        .filter(outage -> !cause.contains(outage))
                        .map(outage -> ". This node cannot reach " + home.describeDatabase() + ": " + outage))
                .orElse("");
        return new EntityException(
                inDoubt ? Reason.UNKNOWN_OUTCOME : Reason.UNAVAILABLE,
                request.subject() + " is unavailable: " + cause + database + ". " + remedy(request, inDoubt),
                null);
    }

    /// An idempotency key protects a repetition only if the first call had it too.
    private static String remedy(Request request, boolean inDoubt) {
        if (request.idempotencyKey().isPresent()) {
            return (inDoubt ? "The request may take effect" : "Only an earlier call with this key can take effect")
                    + "; repeat it with the same idempotency key";
        }
        return inDoubt
                ? "The request may take effect, and a repetition could apply it twice. Read the state first, or make"
                        + " such requests with callOnce from the start"
                : "Nothing has changed; try again later";
    }

    static EntityException closed(Node node, Request request, Reason reason) {
        return new EntityException(
                reason,
                request.subject() + " cannot be called, because the node " + node.name()
                        + " is closed. Close it after its last call, or use another node",
                null);
    }

    /// Carries the stack trace of a handler's exception, which may come from another node, as text.
    private static final class HandlerException extends Exception {

        private static final long serialVersionUID = 1;

        HandlerException(String stackTrace) {
            super(stackTrace, null, false, false);
        }
    }
}
