package dev.pando.proof.chaos.testbed;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/// The node events and samples that all nodes report. A restart resets a node's view.
public final class History {

    /// A `NodeUp` or `NodeDown` that one node received.
    ///
    /// @param start counts the starts of the observer
    /// @param reason empty when the peer is up
    public record Event(
            String observer, int start, String peer, long incarnation, boolean up, String reason, long nanos) {}

    private final List<Event> events = new ArrayList<>();
    /// The last word of each observer's present start, by observer and peer.
    private final Map<String, Map<String, Event>> lasts = new HashMap<>();
    private final Map<String, Integer> starts = new TreeMap<>();
    private final Map<String, Long> incarnations = new TreeMap<>();
    private final List<String> faults = new ArrayList<>();
    private final Map<String, List<Sample>> samples = new TreeMap<>();
    private long ready = Long.MIN_VALUE;
    private volatile BiConsumer<String, NodeLine.Noted> ear = (_, _) -> {};

    synchronized void starting(String observer) {
        starts.merge(observer, 1, Integer::sum);
        incarnations.remove(observer);
        samples.remove(observer);
        lasts.remove(observer);
        notifyAll();
    }

    synchronized void ready(long nanos) {
        ready = Math.max(ready, nanos);
    }

    /// When the last process was there that was started since a moment, or that moment.
    public synchronized long readySince(long nanos) {
        return Math.max(ready, nanos);
    }

    synchronized void joined(String observer, long incarnation) {
        incarnations.put(observer, incarnation);
        notifyAll();
    }

    synchronized void changed(String observer, int start, NodeLine.Changed changed) {
        Event event = new Event(
                observer,
                start,
                changed.peer(),
                changed.incarnation(),
                changed.up(),
                changed.reason(),
                changed.nanos());
        events.add(event);
        if (start == start(observer)) {
            lasts.computeIfAbsent(observer, _ -> new HashMap<>()).put(event.peer(), event);
        }
        notifyAll();
    }

    synchronized void sampled(String observer, int start, Sample sample) {
        if (start == start(observer)) {
            samples.computeIfAbsent(observer, _ -> new ArrayList<>()).add(sample);
            notifyAll();
        }
    }

    /// The samples of each node's current incarnation since [#forgetSamples].
    public synchronized Map<String, List<Sample>> samples() {
        Map<String, List<Sample>> copy = new TreeMap<>();
        samples.forEach((observer, all) -> copy.put(observer, List.copyOf(all)));
        return copy;
    }

    public synchronized void forgetSamples() {
        samples.clear();
    }

    /// Sets the listener for the operations on a global registry.
    public void listen(BiConsumer<String, NodeLine.Noted> listener) {
        ear = listener;
    }

    void noted(String observer, NodeLine.Noted noted) {
        ear.accept(observer, noted);
    }

    /// Notes what a node should not have said.
    public synchronized void fault(String what) {
        faults.add(what);
    }

    /// Removes and returns the recorded violations.
    public synchronized List<String> newFaults() {
        List<String> taken = List.copyOf(faults);
        faults.clear();
        return taken;
    }

    public synchronized int start(String observer) {
        return starts.getOrDefault(observer, 0);
    }

    public synchronized int size() {
        return events.size();
    }

    /// The events from an index on, in order of arrival.
    public synchronized List<Event> since(int place) {
        return List.copyOf(events.subList(place, events.size()));
    }

    /// The last word of an observer's present start about a peer.
    public synchronized Optional<Event> last(String observer, String peer) {
        return Optional.ofNullable(lasts.getOrDefault(observer, Map.of()).get(peer));
    }

    /// Whether an observer has a session with the present start of a peer.
    public synchronized boolean sees(String observer, String peer) {
        Long incarnation = incarnations.get(peer);
        return incarnation != null
                && last(observer, peer)
                        .filter(event -> event.up() && event.incarnation() == incarnation)
                        .isPresent();
    }

    /// How many nodes have joined a cluster, be it their own.
    public synchronized int joined() {
        return incarnations.size();
    }

    /// Whether all of these nodes see each other.
    public synchronized boolean isTogether(List<String> nodes) {
        return nodes.stream()
                .allMatch(observer -> nodes.stream().allMatch(peer -> observer.equals(peer) || sees(observer, peer)));
    }

    /// The missing sessions, as `a→b`.
    public synchronized List<String> missing(List<String> nodes) {
        List<String> missing = new ArrayList<>();
        for (String observer : nodes) {
            for (String peer : nodes) {
                if (!observer.equals(peer) && !sees(observer, peer)) {
                    missing.add(observer + "→" + peer);
                }
            }
        }
        return Collections.unmodifiableList(missing);
    }

    /// Waits until something holds, looking again at each event.
    ///
    /// @return `false` when the time is up
    public synchronized boolean await(BooleanSupplier holds, long untilNanos) throws InterruptedException {
        while (!holds.getAsBoolean()) {
            long left = untilNanos - System.nanoTime();
            if (left <= 0) {
                return false;
            }
            wait(TimeUnit.NANOSECONDS.toMillis(left) + 1);
        }
        return true;
    }

    /// Waits until these nodes all see each other, and nothing has happened for a while since.
    ///
    /// @return `false` when they do not see each other in time, or it does not come to rest soon after
    boolean awaitMerged(List<String> nodes, long untilNanos, long quietNanos) throws InterruptedException {
        long end = untilNanos + quietNanos;
        while (await(() -> isTogether(nodes), untilNanos)) {
            if (awaitQuiet(end, quietNanos) && isTogether(nodes)) {
                return true;
            }
            if (System.nanoTime() - end >= 0) {
                return false;
            }
        }
        return false;
    }

    /// Waits until nothing has happened for a while.
    ///
    /// @return `false` when the time is up before that while begins
    boolean awaitQuiet(long untilNanos, long quietNanos) throws InterruptedException {
        while (System.nanoTime() - untilNanos < 0) {
            int size = size();
            if (!await(() -> size() > size, System.nanoTime() + quietNanos)) {
                return true;
            }
        }
        return false;
    }
}
