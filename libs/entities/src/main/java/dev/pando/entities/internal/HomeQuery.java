package dev.pando.entities.internal;

import dev.pando.DeadLetter;
import dev.pando.core.StateStoreException;
import dev.pando.core.wire.WireException;
import dev.pando.sql.internal.entities.EntityStore;
import dev.pando.sql.internal.entities.Item;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// A question to the store of a [Home], or an operator's change. A [Gateway] runs it for the nodes of other
/// regions.
sealed interface HomeQuery {

    record Ids(String kind, Optional<String> after, int max) implements HomeQuery {}

    /// Lists dead letters. Here and below, a number is that of the store.
    record DeadLetters(long after, int max) implements HomeQuery {}

    record Retry(long number) implements HomeQuery {}

    record Discard(long number) implements HomeQuery {}

    record Survey() implements HomeQuery {}

    sealed interface Result {}

    record IdPage(List<String> ids) implements Result {}

    record DeadLetterPage(List<DeadLetter> letters) implements Result {}

    record Changed(boolean existed) implements Result {}

    /// The figures of a home. They contain no id.
    ///
    /// @param lateness for each type with a due item, how long its oldest one has been due
    /// @param shardsByNode of the nodes with a lease
    /// @param kinds those that are stored
    record Figures(
            Map<DeadLetter.Type, Duration> lateness,
            long deadLetters,
            int shards,
            Map<String, Integer> shardsByNode,
            List<String> kinds)
            implements Result {}

    record Failed(String cause) implements Result {}

    default Result runOn(Home home) {
        EntityStore store = home.store();
        try {
            return switch (this) {
                case Ids(String kind, Optional<String> after, int max) -> new IdPage(store.ids(kind, after, max));
                case DeadLetters(long after, int max) ->
                    new DeadLetterPage(store.deadLetters(after, max).stream()
                            .map(dead -> describe(home, dead))
                            .toList());
                case Retry(long number) -> new Changed(store.retryDeadLetter(number));
                case Discard(long number) -> new Changed(store.discardDeadLetter(number));
                case Survey _ -> figures(home);
            };
        } catch (StateStoreException e) {
            return new Failed(String.valueOf(e.getMessage()));
        }
    }

    private static Figures figures(Home home) {
        Instant now = home.now();
        EntityStore.Backlog backlog = home.store().backlog(now);
        Map<DeadLetter.Type, Duration> lateness = new TreeMap<>();
        backlog.oldest().forEach((type, due) -> {
            // The sender's clock may be ahead.
            if (due.isBefore(now)) {
                lateness.put(DeadLetter.Type.valueOf(type.name()), Duration.between(due, now));
            }
        });
        Kinds known = home.runtime().kinds();
        List<String> kinds = new ArrayList<>();
        for (String name : home.store().kinds()) {
            Kind kind = known.named(name);
            if (known.isInternal(name)) {
                continue;
            }
            if (kind == null || kind.regional == home.isRegional()) {
                kinds.add(name);
            } else {
                kinds.add(name + (home.isRegional() ? " in a region" : " without a region"));
            }
        }
        return new Figures(lateness, backlog.deadLetters(), home.runtime().settings().shards, backlog.shards(), kinds);
    }

    private static DeadLetter describe(Home home, EntityStore.Dead dead) {
        Item item = dead.item();
        String content;
        try {
            content = Payloads.read(home.runtime().node(), item.payload())
                    .getClass()
                    .getName();
        } catch (WireException e) {
            content = "unknown to this build";
        }
        return new DeadLetter(
                Catalog.numberBase(home.region()) + item.number(),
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
}
