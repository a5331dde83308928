package dev.pando.core.internal.lifecycle;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// The clusters, topologies, supervisors and singletons that a node has started. Thread-safe.
public final class Components {

    private final Map<String, Object> byName = new LinkedHashMap<>();
    private final List<Consumer<Object>> subscribers = new ArrayList<>();

    /// Adds a component, or replaces the one of that name. It stays listed when it crashes.
    public synchronized void register(String name, Object component) {
        if (!component.equals(byName.put(name, component))) {
            subscribers.forEach(subscriber -> subscriber.accept(component));
        }
    }

    /// Removes a component that was stopped on purpose.
    public synchronized void unregister(String name) {
        byName.remove(name);
    }

    /// In the order of their first starts.
    public synchronized <T> List<T> all(Class<T> type) {
        return byName.values().stream()
                .filter(type::isInstance)
                .map(type::cast)
                .distinct()
                .toList();
    }

    /// Passes each present and future component to a subscriber, which must not block.
    public synchronized void subscribe(Consumer<Object> subscriber) {
        subscribers.add(subscriber);
        all(Object.class).forEach(subscriber);
    }
}
