package dev.pando.proof.simulate;

import dev.pando.core.Node;
import dev.pando.core.Pid;
import dev.pando.core.Self;
import dev.pando.testkit.Simulation;
import dev.pando.testkit.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/// The model of a [WholeApplication]: each event is handled once, by a worker that has counted all its earlier
/// ones.
final class ApplicationJournal {

    private final Simulation simulation;
    private final List<String> faults = new ArrayList<>();
    private final Map<WholeApplication.Key, Integer> counts = new LinkedHashMap<>();
    private final Map<Integer, String> unhandled = new LinkedHashMap<>();
    private BooleanSupplier isSingletonAlive = () -> false;
    private int events;
    private boolean feeding = true;

    ApplicationJournal(Simulation simulation) {
        this.simulation = simulation;
    }

    /// Grows, so that workers also have their first starts during a join or a drain.
    int workersOfEachKind() {
        return 4 + events / 40;
    }

    /// Returns the number of a new event.
    int sent(WholeApplication.Key to) {
        unhandled.put(events, "event " + events + " from " + Self.node() + " to " + to + " is lost");
        return events++;
    }

    void starts(WholeApplication.Key worker, int count) {
        if (count != counts.getOrDefault(worker, 0)) {
            fault(worker + " has a count of " + count + " instead of " + counts.get(worker));
        }
    }

    void handles(WholeApplication.Key worker, int event, int count) {
        starts(worker, count);
        counts.put(worker, count + 1);
        if (unhandled.remove(event) == null) {
            fault(worker + " handles event " + event + " again");
        }
    }

    void singletonStarts() {
        if (isSingletonAlive.getAsBoolean()) {
            fault("a second copy of the singleton starts");
        }
        Node node = Self.node();
        Pid pid = Self.pid();
        isSingletonAlive = () -> node.isAlive(pid);
    }

    void fault(String what) {
        simulation.note(Self.node().name().name(), "fault", what);
        faults.add(Self.node() + " at " + Duration.ofNanos(simulation.nanos()) + ": " + what);
    }

    boolean isFeeding() {
        return feeding;
    }

    void stopFeeding() {
        feeding = false;
    }

    Verdict safety() {
        return new Verdict(faults);
    }

    Verdict liveness() {
        return new Verdict(List.copyOf(unhandled.values()));
    }
}
