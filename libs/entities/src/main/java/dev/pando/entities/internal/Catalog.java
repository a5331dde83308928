package dev.pando.entities.internal;

import static java.util.Objects.requireNonNull;

import dev.pando.DeadLetter;
import dev.pando.EntityException;
import dev.pando.core.StateStoreException;
import dev.pando.core.wire.WireException;
import dev.pando.sql.internal.entities.EntityStore;
import dev.pando.sql.internal.entities.Item;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Lists what the database has: ids and dead letters.
public final class Catalog {

    private static final int PAGE = 1000;

    private final EntityRuntime runtime;

    Catalog(EntityRuntime runtime) {
        this.runtime = runtime;
    }

    public <E> Stream<E> ids(Class<E> type) {
        return Stream.iterate(
                        ids(type, Optional.empty(), PAGE),
                        page -> !page.isEmpty(),
                        page -> page.size() < PAGE ? List.of() : ids(type, Optional.of(page.getLast()), PAGE))
                .flatMap(List::stream);
    }

    public <E> List<E> ids(Class<E> type, Optional<E> after, int max) {
        Kind kind = runtime.kinds().of(requireNonNull(type, "kind"));
        if (kind.inMemory) {
            throw new IllegalArgumentException(type.getName() + " is an in-memory entity, which has no stored ids."
                    + " Keep them in the state of another entity");
        }
        Optional<String> last = after.map(kind.id::write);
        return ask("the ids of " + kind.name, () -> runtime.store().ids(kind.name, last, pageSize(max))).stream()
                .map(id -> type.cast(kind.id.read(id)))
                .toList();
    }

    public List<DeadLetter> deadLetters(long after, int max) {
        return ask("the dead letters", () -> runtime.store().deadLetters(after, pageSize(max))).stream()
                .map(this::describe)
                .toList();
    }

    public boolean retryDeadLetter(long number) {
        return ask("the dead letters", () -> runtime.store().retryDeadLetter(number));
    }

    public boolean discardDeadLetter(long number) {
        return ask("the dead letters", () -> runtime.store().discardDeadLetter(number));
    }

    private DeadLetter describe(EntityStore.Dead dead) {
        Item item = dead.item();
        String content;
        try {
            content = Payloads.read(runtime.node(), item.payload()).getClass().getName();
        } catch (WireException e) {
            content = "unknown to this build";
        }
        return new DeadLetter(
                item.number(),
                DeadLetter.Type.valueOf(item.type().name()),
                dead.entity().toString(),
                nameOf(item),
                content,
                item.attempts(),
                dead.time(),
                dead.error());
    }

    static String nameOf(Item item) {
        if (item.type() != Item.Type.TIMER) {
            return item.name();
        }
        return item.name().equals(Handler.STATE_TIMEOUT) ? "state timeout" : StoredText.unescape(item.name());
    }

    private static int pageSize(int max) {
        if (max < 1) {
            throw new IllegalArgumentException("a page of " + max + ": give 1 or more");
        }
        return max;
    }

    private static <T> T ask(String subject, Supplier<T> query) {
        try {
            return query.get();
        } catch (StateStoreException e) {
            throw new EntityException(
                    EntityException.Reason.UNAVAILABLE,
                    subject + " are unavailable: " + e.getMessage() + ". Try again later",
                    e);
        }
    }
}
