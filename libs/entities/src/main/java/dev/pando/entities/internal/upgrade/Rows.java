package dev.pando.entities.internal.upgrade;

import dev.pando.sql.internal.entities.EntityStore;
import dev.pando.sql.internal.entities.StoredItem;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Streams the rows of a store. It reads a page at a time, as the stream is consumed.
public record Rows(EntityStore store) {

    private static final int PAGE = 1000;

    /// By id.
    public Stream<Map.Entry<String, byte[]>> states(String kind) {
        return Stream.iterate(
                        store.admin().states(kind, Optional.empty(), PAGE),
                        page -> !page.isEmpty(),
                        page -> store.admin()
                                .states(kind, Optional.of(page.lastEntry().getKey()), PAGE))
                .flatMap(page -> page.entrySet().stream());
    }

    public Stream<StoredItem> items() {
        return itemPages().flatMap(List::stream);
    }

    /// A busy cluster has new items behind every page, so this ends after those that existed at its start.
    public Stream<List<StoredItem>> itemPages() {
        long last = store.admin().lastItem();
        return Stream.iterate(
                store.admin().items(0, PAGE),
                page -> !page.isEmpty() && page.getFirst().item().number() <= last,
                page -> store.admin().items(page.getLast().item().number(), PAGE));
    }
}
