package dev.pando.cluster.topics;

import dev.pando.core.Notice;
import java.util.Map;

/// A change of a [Presence]. A key is in at most one of the maps, which are immutable and sorted by key.
///
/// @param topic the name of the presence's topic
/// @param snapshot `true` for the first diff of a subscription, in which all present keys have joined. It is the
///     only one that may be empty
/// @param joined the keys that have become present
/// @param updated the keys that stay present, with their new values
/// @param left the keys that are no longer present, with their last reported values
/// @param count the number of present keys after this change
/// @param <V> the type of the values
public record PresenceDiff<V>(
        String topic, boolean snapshot, Map<String, V> joined, Map<String, V> updated, Map<String, V> left, int count)
        implements Notice {}
