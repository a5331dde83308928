package dev.pando.cluster.topics;

import dev.pando.core.NodeName;
import dev.pando.core.wire.Feature;
import dev.pando.core.wire.Requires;

/// The protocol of the [Relay]. A header is the key of a message to the [Broker]'s dispatcher.
sealed interface RelayHeader {

    /// The messages from one node to one region.
    ///
    /// @param id random, so that a restarted node has other streams
    @Requires(Feature.TOPIC_RELAY)
    record Stream(NodeName origin, long id) {}

    /// From the origin: the receiver gets the messages after this number.
    @Requires(Feature.TOPIC_RELAY)
    record Start(Stream stream, long after) implements RelayHeader {}

    /// Accompanies a message.
    @Requires(Feature.TOPIC_RELAY)
    record Copy(Stream stream, long number, String topic, Hop hop) implements RelayHeader {}

    /// To the origin: the receiver needs no message up to this number.
    @Requires(Feature.TOPIC_RELAY)
    record Ack(long stream, NodeName receiver, long number) implements RelayHeader {}

    /// The link that a copy is on.
    @Requires(Feature.TOPIC_RELAY)
    enum Hop {
        TO_RELAY,
        FROM_RELAY,
        /// A retransmission by the origin, which will send no lower number to this receiver.
        DIRECT
    }
}
