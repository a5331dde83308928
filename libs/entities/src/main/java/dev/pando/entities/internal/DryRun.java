package dev.pando.entities.internal;

import dev.pando.Entity;
import dev.pando.core.Node;
import dev.pando.core.Protocols;
import dev.pando.core.Step;
import dev.pando.core.wire.ValueCodec;
import dev.pando.entities.internal.ShardProtocol.Value;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/// Runs an entity's handler for a unit test. It serializes and checks all that a [Handler] does, and stores nothing.
public final class DryRun {

    /// The outcome of one request.
    ///
    /// @param answer null if there is none
    /// @param endsStateTimeout whether the type of the state has changed
    public record Result(@Nullable Object answer, List<Effect> effects, boolean endsStateTimeout) {}

    /// Closed, and used only as a codec.
    private final Node node;

    private final Entity<Object, Object> entity;
    private final List<ValueCodec<?>> codecs;
    private final Kind kind;
    private final WorkingState state;

    @SuppressWarnings("unchecked") // requests are checked against the kind
    public DryRun(Entity<?, ?> entity, List<ValueCodec<?>> codecs) {
        this.codecs = codecs;
        this.node = Node.start("test");
        node.close();
        this.entity = (Entity<Object, Object>) entity;
        this.kind = register(entity);
        this.state = new WorkingState(node, kind, this.entity, null);
    }

    private Kind register(Entity<?, ?> address) {
        Settings settings = new Settings(List.of(address.getClass()));
        codecs.forEach(settings::valueCodec);
        Kinds kinds = new Kinds(settings);
        node.addProtocols(kinds.protocols());
        var _ = kinds.addressOf(address);
        return kinds.of(address.getClass());
    }

    public Object state() {
        return unchecked(state::value);
    }

    public boolean exists() {
        return state.stored() != null;
    }

    public void store(Object next) {
        var _ = state();
        accept(unchecked(() -> state.prepare(next)), next);
    }

    /// Runs the handler, and returns its effects without carrying them out.
    ///
    /// @param isCall whether the request needs an answer
    public Result handle(Object request, boolean isCall, Instant now) {
        kind.requireHandles(request);
        Object received = node.decode(Payloads.write(node, request));
        try {
            Object before = state();
            HandlerScope scope = new HandlerScope(entity, now);
            Step<?> step = unchecked(() -> scope.handle(received, before));
            byte[] answer = (isCall ? Handler.answer(node, received, step) : Value.NONE).value();
            Object next = Handler.stateOf(step);
            scope.effects().forEach(this::checkSerializable);
            if (scope.effects().contains(new Effect.Delete())) {
                state.delete();
            } else {
                accept(unchecked(() -> state.prepare(next)), next);
            }
            return new Result(
                    answer.length == 0 ? null : node.decode(answer),
                    scope.effects(),
                    !Handler.typeOf(before).equals(Handler.typeOf(next)));
        } finally {
            state.rollBack();
        }
    }

    /// The next handler reads the stored form, as in a new turn.
    private void accept(@Nullable Object stored, Object next) {
        state.accept(stored, next);
        state.rollBack();
    }

    private void checkSerializable(Effect effect) {
        Object payload = switch (effect) {
            case Effect.Send send -> {
                register(send.receiver()).requireHandles(send.message());
                yield send.message();
            }
            case Effect.SetTimer timer -> timer.message();
            case Effect.SetStateTimeout timer -> timer.message();
            case Effect.Perform perform -> {
                Class<?> type = perform.action().getClass();
                if (!type.isHidden() && !type.isAnonymousClass()) {
                    node.addProtocols(Protocols.of(type));
                }
                yield perform.action();
            }
            case Effect.Publish publish -> {
                node.addProtocols(Protocols.of(Handler.classOf(publish.message())));
                yield publish.message();
            }
            default -> null;
        };
        if (payload != null) {
            var _ = Payloads.write(node, payload);
        }
    }

    private <T extends @Nullable Object> T unchecked(Callable<T> code) {
        try {
            return code.call();
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException(entity + " has thrown " + e, e);
        }
    }
}
