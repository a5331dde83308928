package dev.pando.entities.internal;

import dev.pando.Entity;
import dev.pando.core.Node;
import dev.pando.core.Step;
import dev.pando.entities.internal.ShardProtocol.Value;
import dev.pando.sql.internal.entities.Changes;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs an entity's handler during one turn. Each run either adds its state and all its effects to the pending
/// changes, or throws and adds nothing.
final class Handler {

    private static final Logger log = LoggerFactory.getLogger(Handler.class);

    /// The escaped name of a user's timer never begins like this.
    static final String STATE_TIMEOUT = "%state";

    private static final Instant DUE_MAX = Instant.parse("9999-12-31T00:00:00Z");

    /// @param changed whether the run has changed anything that is stored
    record Handled(Value answer, boolean changed) {}

    private final EntityRuntime runtime;
    private final Address address;
    private final Node node;
    private final Entity<Object, Object> entity;
    private final WorkingState state;
    private final Header header;
    private final Supplier<PendingChanges> pending;
    private final Set<String> changedTimers = new HashSet<>();
    private boolean cancelledAllTimers;
    private boolean stopped;

    /// @param pending asked after each run, because a handler's call commits the changes before it
    @SuppressWarnings("unchecked") // requests and states are checked against the kind
    Handler(Home home, Activation activation, Header header, Supplier<PendingChanges> pending) {
        this.runtime = home.runtime();
        this.address = new Address(home.region(), activation.key);
        this.node = runtime.node();
        this.entity = (Entity<Object, Object>) activation.kind.id.read(activation.key.id());
        this.state = new WorkingState(node, activation.kind, entity, activation.state);
        this.header = header;
        this.pending = pending;
    }

    Entity<?, ?> entity() {
        return entity;
    }

    @Nullable
    Object storedState() {
        return state.stored();
    }

    /// Whether the last run has returned `Step.stop`.
    boolean hasStopped() {
        return stopped;
    }

    /// Whether a run of this turn has set or cancelled the timer, so that a loaded copy is obsolete.
    boolean hasChangedTimer(String name) {
        return cancelledAllTimers || changedTimers.contains(name);
    }

    /// @param isCall whether a caller waits for the answer
    Handled run(Object request, boolean isCall) throws Exception {
        boolean succeeded = false;
        try {
            Object before = state.value();
            HandlerScope scope = new HandlerScope(entity, runtime.now());
            Step<?> step = scope.handle(request, before);
            Handled handled = accept(before, step, isCall ? answer(node, request, step) : Value.NONE, scope.effects());
            succeeded = true;
            return handled;
        } finally {
            if (!succeeded) {
                state.rollBack();
            }
        }
    }

    static Value answer(Node node, Object request, @Nullable Step<?> step) {
        if (!Payloads.hasAnswer(request)) {
            return Value.NONE;
        }
        Step.Reply<?> reply = switch (step) {
            case Step.Reply<?> given -> given;
            case Step.Stop<?> stop -> stop.reply().orElse(null);
            case null, default -> null;
        };
        if (reply == null || reply.request().getClass() != request.getClass()) {
            throw new IllegalStateException(
                    "handle has not answered this request. Return Step.reply(request, answer, state)");
        }
        return new Value(Payloads.write(node, reply.value()));
    }

    @SuppressWarnings("ReferenceEquality") // see WorkingState.prepare
    private Handled accept(Object before, @Nullable Step<?> step, Value answer, List<Effect> effects) throws Exception {
        Object next = stateOf(step);
        boolean deletes = effects.contains(new Effect.Delete());
        Object stored = deletes ? null : state.prepare(next);
        List<Consumer<PendingChanges>> serialized = new ArrayList<>();
        effects.forEach(effect -> serialized.add(serialize(effect)));

        // Nothing below fails.
        PendingChanges changes = pending.get();
        boolean changed = stored != state.stored();
        changes.rowChanged |= changed;
        if (header.hasStateTimeout && !typeOf(before).equals(typeOf(next))) {
            setStateTimeout(changes, Optional.empty());
        }
        serialized.forEach(effect -> effect.accept(changes));
        state.accept(stored, next);
        if (deletes) {
            var _ = delete();
        }
        stopped = step instanceof Step.Stop;
        return new Handled(answer, changed || effects.stream().anyMatch(Handler::isStored));
    }

    static Object stateOf(@Nullable Step<?> step) {
        Object next = switch (step) {
            case Step.Reply<?> reply -> reply.state();
            case Step.NoReply<?> noReply -> noReply.state();
            case Step.Stop<?> stop -> stop.state();
            case null -> null;
        };
        if (next == null) {
            throw new IllegalStateException("handle has returned no state. To delete it, call effects().delete()");
        }
        return next;
    }

    private static boolean isStored(Effect effect) {
        return !(effect instanceof Effect.AfterCommit || effect instanceof Effect.Publish);
    }

    static Object typeOf(Object state) {
        return state instanceof Enum<?> ? state : state.getClass();
    }

    /// Deletes the entity, and returns whether it had a state.
    boolean delete() {
        PendingChanges changes = pending.get();
        boolean existed = state.stored() != null;
        state.delete();
        changes.rowChanged |= existed || header.hasStateTimeout;
        header.hasStateTimeout = false;
        changes.timers.clear();
        changes.cancelsAllTimers = true;
        cancelledAllTimers = true;
        return existed;
    }

    private Consumer<PendingChanges> serialize(Effect effect) {
        return switch (effect) {
            case Effect.Send(Entity<?, ?> receiver, Object message) -> {
                Address to = runtime.kinds().addressOf(receiver);
                runtime.kinds().of(receiver.getClass()).requireHandles(message);
                byte[] payload = Payloads.write(node, message);
                Changes.Message stored = to.region().equals(address.region())
                        ? new Changes.Message(to.key(), payload)
                        : OutboxTurn.message(address, to, payload);
                yield changes -> changes.messages.add(stored);
            }
            case Effect.SetTimer(String name, Instant due, Object message) -> {
                Changes.Timer timer = timer(timerName(name), due, message);
                yield changes -> setTimer(changes, timer.name(), Optional.of(timer));
            }
            case Effect.CancelTimer(String name) -> {
                String stored = timerName(name);
                yield changes -> setTimer(changes, stored, Optional.empty());
            }
            case Effect.SetStateTimeout(Instant due, Object message) -> {
                Changes.Timer timer = timer(STATE_TIMEOUT, due, message);
                yield changes -> setStateTimeout(changes, Optional.of(timer));
            }
            case Effect.Perform perform -> {
                RandomGenerator random = node.host().entropy().random();
                String id = new UUID(random.nextLong(), random.nextLong()).toString();
                var action = new Changes.Action(id, Payloads.write(node, perform.action()));
                yield changes -> changes.actions.add(action);
            }
            case Effect.Publish(String topic, Object message) -> {
                Runnable publication = prepare(topic, classOf(message), message);
                yield changes -> {
                    // Even without a change, a node that has lost the shard must not publish its stale state.
                    changes.needsCurrentState = true;
                    changes.afterCommit.add(() -> runLogged(publication));
                };
            }
            case Effect.AfterCommit(Runnable code) -> changes -> changes.afterCommit.add(() -> runLogged(code));
            case Effect.Delete _ -> _ -> {};
        };
    }

    static Class<?> classOf(Object message) {
        return message instanceof Enum<?> constant ? constant.getDeclaringClass() : message.getClass();
    }

    private <T> Runnable prepare(String topic, Class<T> type, Object message) {
        return runtime.topics().topic(topic, type).prepare(type.cast(message));
    }

    private static String timerName(String name) {
        return StoredText.bounded("the name of a timer", StoredText.escape(name));
    }

    /// Databases store microseconds, in a narrower range than that of an [Instant].
    private Changes.Timer timer(String name, Instant due, Object message) {
        Instant stored = due.isAfter(DUE_MAX) ? DUE_MAX : due.isBefore(Instant.EPOCH) ? Instant.EPOCH : due;
        return new Changes.Timer(
                name, stored.plusNanos(999).truncatedTo(ChronoUnit.MICROS), Payloads.write(node, message));
    }

    private void setStateTimeout(PendingChanges changes, Optional<Changes.Timer> timer) {
        header.hasStateTimeout = timer.isPresent();
        changes.rowChanged = true;
        setTimer(changes, STATE_TIMEOUT, timer);
    }

    private void setTimer(PendingChanges changes, String name, Optional<Changes.Timer> timer) {
        changes.timers.remove(name);
        changes.timers.put(name, timer);
        changedTimers.add(name);
    }

    private void runLogged(Runnable code) {
        try {
            HandlerScope.runOutside(code);
        } catch (RuntimeException | Error e) {
            log.error("the afterCommit code of {} has failed; the commit stands", entity, e);
        }
    }
}
