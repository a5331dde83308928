package dev.pando.entities.internal.turn;

import dev.pando.sql.internal.entities.Item;
import dev.pando.sql.internal.entities.Result;
import java.util.ArrayList;
import java.util.List;

/// Merges the loaded messages and timers of an inbox in the order of time.
final class InboxOrder {

    private InboxOrder() {}

    /// Whether a message was stored before a timer was due. The numbers decide for a timer that was set in the
    /// past, which could otherwise starve all messages.
    static boolean precedes(Item message, Item timer) {
        return !message.due().isAfter(timer.due()) || message.number() < timer.number();
    }

    /// The result ends where an item that was not loaded may be the next one.
    static List<Item> merge(Result.Loaded loaded) {
        List<Item> messages = ofType(loaded, Item.Type.MESSAGE);
        List<Item> merged = new ArrayList<>();
        int taken = 0;
        for (Item timer : ofType(loaded, Item.Type.TIMER)) {
            // Senders' clocks differ, so an earlier message can have a later time.
            int end = messages.size();
            while (end > taken && !precedes(messages.get(end - 1), timer)) {
                end--;
            }
            merged.addAll(messages.subList(taken, end));
            taken = end;
            if (taken == messages.size() && loaded.truncated().contains(Item.Type.MESSAGE)) {
                return merged;
            }
            merged.add(timer);
        }
        if (!loaded.truncated().contains(Item.Type.TIMER)) {
            merged.addAll(messages.subList(taken, messages.size()));
        }
        return merged;
    }

    private static List<Item> ofType(Result.Loaded loaded, Item.Type type) {
        return loaded.inbox().stream().filter(item -> item.type() == type).toList();
    }
}
