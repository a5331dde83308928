package dev.pando.observer.internal;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The console's access to entities. It keeps the classes of `pando-entities`, which may be absent, out of the
/// console. The records become JSON.
public interface EntitySource {

    /// The entities of the whole cluster, in figures.
    ///
    /// @param shards how many there are, also those that no node holds yet
    /// @param latenessMillis by `message`, `timer` and `action`
    record Summary(
            int shards, List<OnNode> nodes, List<OfKind> kinds, Map<String, Long> latenessMillis, long deadLetters) {}

    /// The shards and entities of one node.
    ///
    /// @param active entities in memory; empty if the node does not answer
    record OnNode(String node, int shards, Optional<Long> active) {}

    /// The active entities of one kind.
    ///
    /// @param nodes how many nodes know the kind
    record OfKind(String kind, long active, int nodes) {}

    /// A dead letter.
    ///
    /// @param type `message`, `timer` or `action`
    record Letter(
            long number,
            String type,
            String entity,
            String name,
            String content,
            int attempts,
            Instant time,
            String error) {}

    /// The database cannot be reached. The message says why.
    final class Unavailable extends Exception {

        private static final long serialVersionUID = 1;

        public Unavailable(String message) {
            super(message);
        }
    }

    Summary summary() throws Unavailable;

    /// The dead letters with numbers above `after`, in ascending order.
    List<Letter> deadLetters(long after, int max) throws Unavailable;

    /// Returns whether the dead letter existed.
    boolean retry(long number) throws Unavailable;

    /// Returns whether the dead letter existed.
    boolean discard(long number) throws Unavailable;
}
