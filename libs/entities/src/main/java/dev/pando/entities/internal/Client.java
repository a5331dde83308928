package dev.pando.entities.internal;

import static java.util.Objects.requireNonNull;

import dev.pando.Ask;
import dev.pando.Entity;
import dev.pando.EntityException;
import dev.pando.EntityException.Reason;
import dev.pando.core.BackOff;
import dev.pando.core.ExitException;
import dev.pando.core.ExitReason;
import dev.pando.core.Node;
import dev.pando.core.Pid;
import dev.pando.core.Self;
import dev.pando.core.wire.WireException;
import dev.pando.entities.internal.ShardProtocol.Answer;
import dev.pando.entities.internal.ShardProtocol.Failure;
import dev.pando.entities.internal.ShardProtocol.Forgotten;
import dev.pando.entities.internal.ShardProtocol.Invoke;
import dev.pando.entities.internal.ShardProtocol.Mode;
import dev.pando.entities.internal.ShardProtocol.RequestId;
import dev.pando.entities.internal.ShardProtocol.Unavailable;
import dev.pando.entities.internal.ShardProtocol.Value;
import dev.pando.sql.internal.entities.Key;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The caller's side of a request: checks and serializes it, and retries until its entity answers. Thread-safe.
public final class Client {

    private static final Logger log = LoggerFactory.getLogger(Client.class);

    private static final BackOff RETRIES = new BackOff(Duration.ofMillis(4), Duration.ofMillis(150));

    /// An attempt with less time would only time out, and so put the outcome in doubt.
    private static final Duration ATTEMPT_TIMEOUT_MIN = Duration.ofMillis(50);

    private static final Duration START_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration CLOSE_POLL_INTERVAL = Duration.ofMillis(10);
    private static final int PAUSES_PER_WARNING = 300;

    /// A request that is ready to be sent.
    ///
    /// @param subject the entity, for errors
    record Request(Object subject, Key key, Mode mode, List<byte[]> payloads, Optional<String> idempotencyKey) {}

    private final EntityRuntime runtime;
    private final Node node;
    private final OpenRequests numbers;
    private final SendQueue sends;
    private final RetryThrottle throttle;

    /// The calls that [#close] waits for: all but those of handlers, actions and other processes.
    private final AtomicInteger outsideCalls = new AtomicInteger();

    private volatile boolean closing;
    private volatile boolean deferred;

    Client(EntityRuntime runtime, Node node) {
        this.runtime = runtime;
        this.node = node;
        // Numbers that begin at the current time are rarely below those of former callers.
        long micros =
                ChronoUnit.MICROS.between(Instant.EPOCH, node.host().clock().now());
        this.numbers = new OpenRequests(node.host().entropy().random().nextLong(), micros);
        this.throttle = new RetryThrottle(runtime.settings().shards);
        this.sends = new SendQueue(node, request -> invoke(request, List.of(), Node.FOREVER));
    }

    public <R> R call(Entity<?, ?> entity, Ask<?, R> ask, Optional<String> idempotencyKey, Duration timeout) {
        Request request = prepare(entity, Mode.CALL, requireNonNull(ask, "request"), idempotencyKey);
        Duration positive = Settings.positive("timeout", timeout);
        return runtime.counters().call(entity, () -> answer(request, await(request, positive)));
    }

    public boolean delete(Entity<?, ?> entity, Duration timeout) {
        Request request = prepare(entity, Mode.DELETE, null, Optional.empty());
        return this.<Boolean>answer(request, await(request, timeout));
    }

    public <R> CompletableFuture<R> callAsync(Entity<?, ?> entity, Ask<?, R> ask, Duration timeout) {
        Request request;
        try {
            request = prepare(entity, Mode.CALL, requireNonNull(ask, "request"), Optional.empty());
            enter(request);
        } catch (EntityException e) {
            return CompletableFuture.failedFuture(e);
        }
        CompletableFuture<R> answer = new CompletableFuture<>();
        try {
            // The handler may wait for the future, so this counts as its call.
            List<String> callers = Turn.beforeCall();
            Pid caller = node.spawn(() -> complete(answer, () -> {
                try {
                    return runtime.counters()
                            .call(entity, () -> answer(request, afterSends(request, callers, timeout)));
                } finally {
                    outsideCalls.decrementAndGet();
                }
            }));
            // A process that is killed early never runs its body.
            Runnable ended = () -> {
                if (!answer.isDone()) {
                    answer.completeExceptionally(closed(request, Reason.UNKNOWN_OUTCOME));
                }
            };
            if (!node.grant(caller, answer, node.nextToken(), ended)) {
                ended.run();
            }
        } catch (RuntimeException e) {
            outsideCalls.decrementAndGet();
            throw e;
        }
        return answer;
    }

    private static <R> void complete(CompletableFuture<R> future, Supplier<R> value) {
        try {
            future.complete(value.get());
        } catch (RuntimeException e) {
            future.completeExceptionally(e);
        }
    }

    public void send(Entity<?, ?> entity, Ask<?, ?> ask) {
        requireNonNull(entity, "entity");
        requireNonNull(ask, "request");
        Optional<HandlerScope> handler = HandlerScope.current();
        if (handler.isPresent()) {
            handler.get().add(new Effect.Send(entity, ask));
            return;
        }
        Request request = prepare(entity, Mode.ONE_WAY, ask, Optional.empty());
        enter(request);
        try {
            if (!sends.add(request, runtime.settings().callTimeout)) {
                throw unavailable(request, "too many one-way requests of this node wait", false);
            }
        } finally {
            outsideCalls.decrementAndGet();
        }
    }

    /// Requests fail at once while the entities have not started: the caller may be what their start waits for.
    void setDeferred(boolean deferred) {
        this.deferred = deferred;
    }

    private Request prepare(Entity<?, ?> entity, Mode mode, @Nullable Object ask, Optional<String> idempotencyKey) {
        requireNonNull(entity, "entity");
        if (deferred) {
            throw new EntityException(
                    Reason.UNAVAILABLE,
                    entity + " cannot be called yet, because entities start once all beans exist. Call it from an"
                            + " ApplicationRunner, and not from a constructor or @PostConstruct",
                    null);
        }
        try {
            Key key = runtime.kinds().keyOf(entity);
            if (ask == null) {
                return new Request(entity, key, mode, List.of(new byte[0]), idempotencyKey);
            }
            runtime.kinds().of(entity.getClass()).requireHandles(ask);
            if (idempotencyKey.filter(String::isBlank).isPresent()) {
                throw new IllegalArgumentException("the idempotency key is blank. Use one that identifies the request");
            }
            return new Request(
                    entity,
                    key,
                    mode,
                    List.of(Payloads.write(node, ask)),
                    idempotencyKey.map(text -> StoredText.bounded("the idempotency key", StoredText.escape(text))));
        } catch (WireException | IllegalArgumentException e) {
            String name = StoredText.error(entity.toString());
            throw new EntityException(Reason.REJECTED, name + " cannot get this request: " + e.getMessage(), e);
        }
    }

    /// Counts an outside call, which the caller must end. Processes may call until the tree has stopped.
    private void enter(Request request) {
        outsideCalls.incrementAndGet();
        if (closing && !Self.inProcess()) {
            outsideCalls.decrementAndGet();
            throw closed(request, Reason.UNAVAILABLE);
        }
    }

    private byte[] await(Request request, Duration timeout) {
        if (Self.inProcess()) {
            return afterSends(request, Turn.beforeCall(), timeout);
        }
        enter(request);
        try {
            return afterSends(request, List.of(), timeout);
        } finally {
            outsideCalls.decrementAndGet();
        }
    }

    private byte[] afterSends(Request request, List<String> callers, Duration timeout) {
        if (!callers.isEmpty()) {
            if (callers.contains(request.key().toString())) {
                throw new EntityException(
                        Reason.REJECTED,
                        request.subject() + " waits for this call itself, which is a deadlock: "
                                + String.join(" -> ", callers) + " -> " + request.key() + ". Use effects().send",
                        null);
            }
            return invoke(request, callers, timeout);
        }
        long start = runtime.nanos();
        if (!sends.awaitEarlier(request.key(), timeout)) {
            throw unavailable(request, "earlier one-way requests to it still wait", false);
        }
        return invoke(request, callers, timeout.minusNanos(runtime.nanos() - start));
    }

    @SuppressWarnings({"unchecked", "NullAway", "TypeParameterUnusedInFormals"
    }) // null is the answer of an Ask<E, Void>
    private <R> R answer(Request request, byte[] value) {
        try {
            return value.length == 0 ? null : (R) Payloads.read(node, value);
        } catch (WireException e) {
            throw new EntityException(
                    Reason.UNKNOWN_OUTCOME,
                    request.subject() + " has handled the request, but this node cannot read the answer: "
                            + e.getMessage(),
                    e);
        }
    }

    /// An attempt has no timeout of its own. If its shard or its node is lost, the call fails at once or after the
    /// failure timeout, and a slow handler gains nothing from a second attempt.
    private byte[] invoke(Request request, List<String> callers, Duration timeout) {
        Key key = request.key();
        long deadline = runtime.nanos() + timeout.toNanos();
        RequestId id = numbers.open(key, request.payloads().size());
        try {
            int pauses = 0;
            while (true) {
                Answer answer = attempt(request, id, callers, deadline);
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
                        long failed = runtime.nanos();
                        throttle.unavailable(key.shard(), failed);
                        do {
                            backOff(request, cause, id.inDoubt(), pauses++, deadline);
                        } while (!throttle.tryAcquire(key.shard(), failed, runtime.nanos()));
                    }
                }
            }
        } finally {
            numbers.close(key, id);
        }
    }

    private Answer attempt(Request request, RequestId id, List<String> callers, long deadline) {
        boolean sent = false;
        try {
            long startNanos = Math.clamp(deadline - runtime.nanos(), 1, START_TIMEOUT.toNanos());
            Pid shard = runtime.shards().find(request.key().shard(), Duration.ofNanos(startNanos));
            long left = Math.max(deadline - runtime.nanos(), 1);
            var invoke = new Invoke(
                    request.key(), request.mode(), request.payloads(), id, request.idempotencyKey(), callers, left);
            sent = true;
            return node.call(shard, invoke, Duration.ofNanos(left));
        } catch (ExitException e) {
            if (Self.inProcess()) {
                Self.checkpoint();
            }
            String cause = sent && e.reason() instanceof ExitReason.Timeout
                    ? "no answer came in time. Its handler may be blocked or overloaded"
                    : "its shard cannot be reached (" + e.reason() + ")";
            return new Unavailable(cause, sent);
        }
    }

    /// Waits before the next attempt, or throws if there is none.
    private void backOff(Request request, String cause, boolean inDoubt, int pauses, long deadline) {
        if (node.isClosed()) {
            throw closed(request, inDoubt ? Reason.UNKNOWN_OUTCOME : Reason.UNAVAILABLE);
        }
        long base = RETRIES.delay(pauses).toNanos();
        long pause = base / 2 + node.host().entropy().random().nextLong(base);
        if (deadline - runtime.nanos() < pause + ATTEMPT_TIMEOUT_MIN.toNanos()) {
            throw unavailable(request, cause, inDoubt);
        }
        if (pauses > 0 && pauses % PAUSES_PER_WARNING == 0) {
            log.warn("a request to {} still waits: {}", request.key(), cause);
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
        String database = runtime.lease()
                .outage()
                .filter(outage -> !cause.contains(outage))
                .map(outage -> ". This node cannot reach the database: " + outage)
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

    private EntityException closed(Request request, Reason reason) {
        return new EntityException(
                reason,
                request.subject() + " cannot be called, because the node " + node.name()
                        + " is closed. Close it after its last call, or use another node",
                null);
    }

    /// Refuses further outside calls, and waits for those that run and for the one-way requests.
    void close(Duration timeout) {
        closing = true;
        long deadline = runtime.nanos() + timeout.toNanos();
        int waiting = sends.size();
        while ((waiting > 0 || outsideCalls.get() > 0) && runtime.nanos() - deadline < 0) {
            if (!runtime.sleep(CLOSE_POLL_INTERVAL)) {
                break;
            }
            int left = sends.size();
            if (left < waiting) {
                deadline = runtime.nanos() + timeout.toNanos();
            }
            waiting = left;
        }
        if (waiting > 0) {
            log.error("the node closes, and up to {} one-way requests are lost", waiting);
        }
    }

    /// Carries the stack trace of a handler's exception, which may come from another node, as text.
    private static final class HandlerException extends Exception {

        private static final long serialVersionUID = 1;

        HandlerException(String stackTrace) {
            super(stackTrace, null, false, false);
        }
    }
}
