package dev.pando.proof.judge.history;

import dev.pando.proof.judge.history.Event.OfWorker;
import dev.pando.proof.judge.history.Event.Phase;
import dev.pando.proof.judge.history.Event.Reached;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Events in the order in which they were recorded.
public final class History {

    private final List<Event> events;
    private final Map<Class<?>, List<Event>> byType;

    public History(List<? extends Event> events) {
        this.events = List.copyOf(events);
        this.byType = this.events.stream().collect(Collectors.groupingBy(Event::getClass));
    }

    public List<Event> events() {
        return events;
    }

    public <E extends Record & Event> Stream<E> all(Class<E> type) {
        return byType.getOrDefault(type, List.of()).stream().map(type::cast);
    }

    /// The history of each worker, by its id.
    public SortedMap<String, History> byWorker() {
        return events.stream()
                .filter(OfWorker.class::isInstance)
                .map(OfWorker.class::cast)
                .collect(Collectors.groupingBy(
                        OfWorker::worker,
                        TreeMap::new,
                        Collectors.collectingAndThen(Collectors.toList(), History::new)));
    }

    /// When an instance first reached a phase, or infinity.
    public double timeOf(String instance, Phase phase) {
        return all(Reached.class)
                .filter(reached ->
                        reached.phase() == phase && reached.instance().equals(instance))
                .mapToDouble(Event::millis)
                .findFirst()
                .orElse(Double.POSITIVE_INFINITY);
    }
}
