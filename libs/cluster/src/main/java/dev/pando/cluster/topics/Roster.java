package dev.pando.cluster.topics;

import dev.pando.cluster.internal.presence.PresenceSync.Put;
import dev.pando.core.NodeName;
import dev.pando.core.wire.WireException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The entries of one presence on all nodes, and its local subscribers. Guarded by the [PresenceTable].
///
/// Entries may arrive before this node knows their type. They stay serialized until the first local reader opens
/// the roster.
///
/// Subscribers see the roster as it was at the last [#flush]. A new one waits for the next flush, so its snapshot
/// lies exactly between two diffs, and all who subscribe in one interval share one snapshot.
final class Roster {

    /// One entry. Each update makes a new instance.
    static final class Entry {
        final NodeName owner;
        final Put put;
        /// Null until it is deserialized.
        private @Nullable Object value;

        Entry(NodeName owner, Put put) {
            this.owner = owner;
            this.put = put;
        }

        private Object value() {
            return Objects.requireNonNull(value);
        }
    }

    /// The same order on every node, so that all agree on a key's value.
    private static final Comparator<Entry> BY_AGE = Comparator.<Entry>comparingLong(entry -> entry.put.stamp())
            .thenComparing(entry -> entry.owner)
            .thenComparingLong(entry -> entry.put.id());

    private final Broker broker;
    private final String topic;
    private final Map<String, NavigableSet<Entry>> byKey = new TreeMap<>();
    private final Subscribers subscribers;
    /// The subscribers that wait for their snapshot.
    private final Subscribers newcomers;
    /// For each key that has changed since the last flush, the entry that subscribers know; null if none.
    private final Map<String, @Nullable Entry> reported = new TreeMap<>();

    private @Nullable Class<?> type;
    private @Nullable Map<String, Object> cachedList;

    Roster(Broker broker, String topic) {
        this.broker = broker;
        this.topic = topic;
        this.subscribers = new Subscribers(broker);
        this.newcomers = new Subscribers(broker);
    }

    /// Deserializes the values from now on. Call it before any read.
    Roster open(Class<?> valueType) {
        if (type == null) {
            type = valueType;
            byKey.values().forEach(entries -> entries.removeIf(entry -> !isReadable(entry, valueType)));
            byKey.values().removeIf(NavigableSet::isEmpty);
        }
        return this;
    }

    private boolean isReadable(Entry entry, Class<?> valueType) {
        try {
            if (entry.value == null) {
                entry.value = valueType.cast(broker.serializer().read(entry.put.value()));
            }
            return true;
        } catch (WireException | ClassCastException e) {
            String text = "does not list a presence of " + entry.owner + " on topic '" + topic + "': " + e.getMessage();
            broker.warnings().warn("unreadable presence", text, null);
            return false;
        }
    }

    void add(Entry entry) {
        if (type == null || isReadable(entry, type)) {
            changing(entry.put.key());
            byKey.computeIfAbsent(entry.put.key(), _ -> new TreeSet<>(BY_AGE)).add(entry);
        }
    }

    void remove(Entry entry) {
        NavigableSet<Entry> entries = byKey.get(entry.put.key());
        if (entries != null) {
            changing(entry.put.key());
            entries.remove(entry);
            if (entries.isEmpty()) {
                byKey.remove(entry.put.key());
            }
        }
    }

    private void changing(String key) {
        cachedList = null;
        if (subscribers.size() > 0 && !reported.containsKey(key)) {
            reported.put(key, latest(key));
        }
    }

    /// The entry that gives a key its value.
    @Nullable
    Entry latest(String key) {
        NavigableSet<Entry> entries = byKey.get(key);
        return entries == null ? null : entries.last();
    }

    Map<String, Object> list() {
        if (cachedList == null) {
            Map<String, Object> values = LinkedHashMap.newLinkedHashMap(byKey.size());
            byKey.forEach((key, entries) -> values.put(key, entries.last().value()));
            cachedList = Collections.unmodifiableMap(values);
        }
        return cachedList;
    }

    int count() {
        return byKey.size();
    }

    List<Object> values(String key) {
        NavigableSet<Entry> entries = byKey.get(key);
        return entries == null ? List.of() : entries.stream().map(Entry::value).toList();
    }

    void watch(AbstractSubscription subscription) {
        newcomers.add(subscription);
    }

    void unwatch(AbstractSubscription subscription) {
        newcomers.remove(subscription);
        subscribers.remove(subscription);
    }

    List<AbstractSubscription> subscriptions() {
        List<AbstractSubscription> all = new ArrayList<>(subscribers.list());
        all.addAll(newcomers.list());
        return all;
    }

    boolean isWatched() {
        return subscribers.size() > 0 || newcomers.size() > 0;
    }

    boolean isUnused() {
        return byKey.isEmpty() && !isWatched();
    }

    /// Sends the subscribers what has changed since the last flush, and the new ones their snapshot.
    void flush() {
        if (!reported.isEmpty()) {
            sendDiff();
        }
        if (newcomers.size() > 0) {
            // The snapshot is first in each backlog, where its size does not count.
            newcomers.deliver(new Delivery(new PresenceDiff<>(topic, true, list(), Map.of(), Map.of(), count()), 0));
            for (AbstractSubscription subscription : newcomers.list()) {
                newcomers.remove(subscription);
                subscribers.add(subscription);
            }
        }
    }

    private void sendDiff() {
        Map<String, Object> joined = new LinkedHashMap<>();
        Map<String, Object> updated = new LinkedHashMap<>();
        Map<String, Object> left = new LinkedHashMap<>();
        long bytes = 0;
        for (Map.Entry<String, @Nullable Entry> change : reported.entrySet()) {
            String key = change.getKey();
            Entry before = change.getValue();
            Entry now = latest(key);
            if (now == null && before != null) {
                left.put(key, before.value());
                bytes += key.length() + before.put.value().length;
            } else if (now != null && (before == null || !Objects.deepEquals(before.value(), now.value()))) {
                (before == null ? joined : updated).put(key, now.value());
                bytes += key.length() + now.put.value().length;
            }
        }
        reported.clear();
        if (!joined.isEmpty() || !updated.isEmpty() || !left.isEmpty()) {
            PresenceDiff<Object> diff = new PresenceDiff<>(
                    topic,
                    false,
                    Collections.unmodifiableMap(joined),
                    Collections.unmodifiableMap(updated),
                    Collections.unmodifiableMap(left),
                    count());
            subscribers.deliver(new Delivery(diff, Math.clamp(bytes, 0, Integer.MAX_VALUE / 2)));
        }
    }
}
