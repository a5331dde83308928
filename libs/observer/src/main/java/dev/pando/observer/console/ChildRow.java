package dev.pando.observer.console;

import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import dev.pando.horde.Arrival;
import dev.pando.horde.Child;
import dev.pando.horde.ChildState;
import java.time.Instant;
import java.util.Optional;

/// A child of a distributed supervisor.
///
/// @param since when its node claimed it
/// @param from where it was before, if it has moved while somebody watched
record ChildRow(
        String id,
        NodeName node,
        ChildState state,
        Instant since,
        Arrival.Cause cause,
        Optional<NodeName> from,
        Optional<Pid> pid) {

    static ChildRow of(Child child, Arrival arrival, Optional<NodeName> from) {
        return new ChildRow(
                child.id(), child.owner(), child.state(), arrival.time(), arrival.cause(), from, child.pid());
    }

    /// Whether nothing of a child has changed.
    boolean shows(Child child) {
        return node.equals(child.owner()) && state == child.state() && pid.equals(child.pid());
    }
}
