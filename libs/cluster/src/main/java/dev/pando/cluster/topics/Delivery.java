package dev.pando.cluster.topics;

import dev.pando.core.internal.ProcessAccess.BroadcastId;
import dev.pando.core.spi.TraceContext;
import org.jspecify.annotations.Nullable;

/// One message on its way to the subscribers of a node, which all share this instance.
///
/// @param bytes the serialized size, by which a backlog is limited
/// @param context the publisher's trace context
record Delivery(
        Object message, int bytes, BroadcastId id, @Nullable TraceContext context) {

    /// A message that this node has made for its own subscribers.
    Delivery(Object message, int bytes) {
        this(message, bytes, BroadcastId.NONE, null);
    }
}
