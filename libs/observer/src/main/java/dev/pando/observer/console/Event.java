package dev.pando.observer.console;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.pando.core.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

/// Something that has happened in the cluster.
///
/// @param id later ones have higher ids
/// @param node where it happened
/// @param subject what it is about, such as the name of a supervisor
/// @param text a description for people
/// @param count how many such events this one stands for
/// @param child the id of the child that has started, moved or ended; of the first one if there are several
record Event(
        long id,
        Instant time,
        NodeName node,
        Kind kind,
        String subject,
        String text,
        int count,
        Optional<String> child) {

    enum Kind {
        NODE_UP,
        NODE_DOWN,
        CHILD_MOVED,
        CHILD_STARTED,
        CHILD_ENDED,
        PROCESS_CRASHED,
        REFUSED,
        DISCOVERY,
        ACTION,
        BELOW_EXPECTED,
        PROBLEM,
        RESOLVED;

        /// Whether it changes the state of the cluster. Such events are never merged, and are evicted last.
        boolean isMajor() {
            return switch (this) {
                case NODE_UP, NODE_DOWN, ACTION, BELOW_EXPECTED, PROBLEM, RESOLVED -> true;
                case CHILD_MOVED, CHILD_STARTED, CHILD_ENDED, PROCESS_CRASHED, REFUSED, DISCOVERY -> false;
            };
        }

        /// Whether a healthy cluster has such events all the time.
        boolean isRoutine() {
            return this == CHILD_STARTED || this == CHILD_ENDED;
        }

        @JsonValue
        String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /// One that has no id yet, see [Timeline].
    static Event of(Instant time, NodeName node, Kind kind, String subject, String text, int count) {
        return new Event(0, time, node, kind, subject, text, count, Optional.empty());
    }

    Event withChild(String childId) {
        return new Event(id, time, node, kind, subject, text, count, Optional.of(childId));
    }

    Event withText(String newText) {
        return new Event(id, time, node, kind, subject, newText, count, child);
    }

    /// Merges a later event into this one.
    Event plus(Event later) {
        return new Event(id, time, node, kind, subject, text, count + later.count, child);
    }

    /// Whether the same has happened at almost the same time.
    boolean isLike(Event other) {
        return !kind.isMajor()
                && Duration.between(time, other.time).abs().compareTo(Timeline.PAUSE) < 0
                && kind == other.kind
                && node.equals(other.node)
                && subject.equals(other.subject)
                && text.equals(other.text);
    }
}
