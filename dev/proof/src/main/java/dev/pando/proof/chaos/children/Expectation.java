package dev.pando.proof.chaos.children;

import dev.pando.core.Pid;
import dev.pando.proof.chaos.children.ChildrenSnapshot.Life;
import dev.pando.proof.chaos.children.ChildrenSnapshot.Order;
import java.util.Map;
import java.util.Set;

/// The children that have to live after a fault.
///
/// @param kept processes that must go on, with what they had counted
/// @param moved those of them that go on as another process, since their node has shut down gracefully
/// @param killed incarnations of nodes that were killed or replaced: what their processes had counted may be lost
/// @param living ids that must have a process
/// @param contested those of them that were started on several sides: the oldest must stay
/// @param ended ids that were terminated
/// @param certain nobody may have claimed these ids since; else only older claims must be gone
/// @param unsure ids of starts and ends with an unknown outcome
record Expectation(
        Map<String, Life> kept,
        Set<Pid> moved,
        Set<Long> killed,
        Set<String> living,
        Set<String> contested,
        Map<String, Order> ended,
        boolean certain,
        Set<String> unsure) {

    Expectation {
        kept = Map.copyOf(kept);
        moved = Set.copyOf(moved);
        killed = Set.copyOf(killed);
        living = Set.copyOf(living);
        contested = Set.copyOf(contested);
        ended = Map.copyOf(ended);
        unsure = Set.copyOf(unsure);
    }

    /// Whether a process must not live, for the id was terminated after it was claimed.
    boolean isEnded(Life life) {
        Order order = ended.get(life.id());
        return order != null && (certain || life.token().stamp() >> 16 < order.begunMillis());
    }

    /// Whether the state of a child has to hold what one of its processes has answered. A child that was terminated may
    /// have begun anew.
    boolean mustHold(String id, Pid pid) {
        return !killed.contains(pid.incarnation()) && !ended.containsKey(id) && !unsure.contains(id);
    }

    boolean isKnown(String id) {
        return living.contains(id) || ended.containsKey(id) || unsure.contains(id);
    }
}
