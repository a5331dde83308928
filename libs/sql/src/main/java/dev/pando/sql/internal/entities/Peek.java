package dev.pando.sql.internal.entities;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A cheap look at an entity's first items, in the transaction that sends it a message. If it finds one message and
/// nothing that might come before, the receiver need not read its inbox.
public final class Peek {

    /// An entity with this many items may have more.
    public static final int ITEMS_MAX = 8;

    /// A larger message counts as an obstacle.
    public static final int BYTES_MAX = 8 << 10;

    private int items;
    private boolean obstructed;
    private @Nullable Item message;

    /// Adds a message that is ready.
    public void addMessage(Item ready) {
        items++;
        obstructed |= message != null;
        message = ready;
    }

    /// Adds an action, or a timer that is not due.
    public void addUnrelated() {
        items++;
    }

    /// Adds any other item.
    public void addObstacle() {
        obstructed = true;
    }

    public Optional<Item> onlyMessage() {
        return obstructed || items >= ITEMS_MAX ? Optional.empty() : Optional.ofNullable(message);
    }

    /// The result of an operation that has succeeded.
    public static Result resultOf(Operation operation, Function<Key, @Nullable Peek> peeks) {
        Map<Key, Item> messages = new LinkedHashMap<>();
        for (Key receiver : operation.peeks()) {
            Optional.ofNullable(peeks.apply(receiver))
                    .flatMap(Peek::onlyMessage)
                    .ifPresent(found -> messages.put(receiver, found));
        }
        return messages.isEmpty() ? new Result.Done() : new Result.Peeked(messages);
    }
}
