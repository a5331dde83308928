package dev.pando.entities.internal;

import dev.pando.Entity;
import dev.pando.core.Step;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// One run of a handler. It collects the effects, and needs no node, so that a unit test can use it too.
public final class HandlerScope {

    private static final ScopedValue<Optional<HandlerScope>> CURRENT = ScopedValue.newInstance();

    private final Entity<?, ?> entity;
    private final Instant now;
    private final List<Effect> effects = new ArrayList<>();

    public HandlerScope(Entity<?, ?> entity, Instant now) {
        this.entity = entity;
        this.now = now;
    }

    static Optional<HandlerScope> current() {
        return CURRENT.orElse(Optional.empty());
    }

    /// Runs code that does not belong to the handler that this thread may be in.
    static void runOutside(Runnable code) {
        ScopedValue.where(CURRENT, Optional.empty()).run(code);
    }

    /// The scope of the running handler.
    ///
    /// @throws IllegalStateException unless the calling thread runs a handler of the entity
    public static HandlerScope of(Entity<?, ?> entity) {
        return current()
                .filter(scope -> scope.entity.equals(entity))
                .orElseThrow(() -> new IllegalStateException(entity + ": effects() works only inside this entity's"
                        + " handle, on its thread. In a unit test, run the handler through pando-entities-testkit"));
    }

    /// Runs the entity's handler.
    @SuppressWarnings("unchecked") // the caller has checked the types
    public Step<?> handle(Object request, Object state) throws Exception {
        try {
            return ScopedValue.where(CURRENT, Optional.of(this))
                    .call(() -> ((Entity<Object, Object>) entity).handle(request, state));
        } catch (UnsupportedOperationException e) {
            throw explained(e);
        }
    }

    /// The JDK's immutable collections throw without a message, and the user may not know that a state has them.
    private static UnsupportedOperationException explained(UnsupportedOperationException thrown) {
        StackTraceElement[] stack = thrown.getStackTrace();
        String thrower = stack.length == 0 ? "" : stack[0].getClassName();
        if (!thrower.startsWith("java.util.Collections$Unmodifiable")
                && !thrower.startsWith("java.util.ImmutableCollections")) {
            return thrown;
        }
        var explained = new UnsupportedOperationException("the handler has tried to change an immutable collection,"
                + " such as one of its state. Change a copy, and return it in the new state");
        explained.setStackTrace(stack);
        return explained;
    }

    /// Records an effect of the handler.
    ///
    /// @throws IllegalStateException if the handler has returned, or this is another thread
    public void add(Effect effect) {
        if (current().filter(this::equals).isEmpty()) {
            throw new IllegalStateException(entity + ": these effects belong to a handler that has returned, or runs"
                    + " on another thread. Add effects inside handle");
        }
        effects.add(effect);
    }

    public Instant now() {
        return now;
    }

    /// In the order in which the handler added them.
    public List<Effect> effects() {
        return effects;
    }
}
