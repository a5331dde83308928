package dev.pando.cluster.discovery;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;

/// A running instance of a [DiscoveryStrategy]. Only one process uses it at a time.
public interface Discovery extends AutoCloseable {

    /// Returns the endpoints at which nodes listen now. The result may be incomplete, and may include this node or
    /// dead nodes. An empty result means that there are no nodes. So throw if the source cannot be read, and the
    /// last result stays in use.
    ///
    /// It may block for about the given timeout, and must respond to an interrupt.
    ///
    /// @throws Exception if the lookup fails. The message appears in the log and in the topology's status, so say
    ///     what was asked, where, and what to do
    List<Endpoint> lookup(Duration timeout) throws Exception;

    /// How much network input was ignored, by kind. Any thread may call this.
    default SortedMap<String, Long> refused() {
        return Collections.emptySortedMap();
    }

    /// Withdraws what this node has published about itself. Called before [#close] when the topology stops, and
    /// not when a failed discovery is replaced. It may block for 2 seconds.
    default void deregister() {}

    /// Stops any background work.
    @Override
    default void close() {}
}
