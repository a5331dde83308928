package dev.pando.cluster.internal.sessions;

import dev.pando.cluster.NodeDown;
import dev.pando.core.wire.Feature;
import dev.pando.core.wire.Requires;
import dev.pando.core.wire.WireName;
import java.util.Map;
import java.util.Set;

/// What two members say to each other about their session.
///
/// Release 0.1 reads these frames and skips fields that it does not know. A new kind of frame needs a
/// [Feature], a new field has to be a collection or an `Optional`.
public sealed interface SessionFrame {

    /// Spoken until answered: this is who I am, and my number for the session I want with you.
    ///
    /// @param wanted whether a user has asked for the session
    /// @param features the names of each [Feature] of the sender; as text, since unknown constants of an enum are
    ///     refused. Release 0.1 tells none
    @WireName("dev.pando.cluster.SessionFrame$Hello")
    record Hello(
            int version,
            long mine,
            String node,
            long incarnation,
            boolean wanted,
            Map<String, String> labels,
            Set<String> features)
            implements SessionFrame {}

    /// Answers a hello: I have seen your number, and this is mine.
    ///
    /// @param features as in a hello
    @WireName("dev.pando.cluster.SessionFrame$Ack")
    record Ack(long yours, long mine, String node, long incarnation, Map<String, String> labels, Set<String> features)
            implements SessionFrame {}

    /// Signals, in order.
    ///
    /// @param sequence 1 for the first frame of a session, one more for each next
    /// @param signals as a [SignalBlock] has them
    @SuppressWarnings("ArrayRecordComponent") // nobody compares them
    @WireName("dev.pando.cluster.SessionFrame$Data")
    record Data(long mine, long yours, long sequence, byte[] signals) implements SessionFrame {}

    /// The session you take these signals for is over on my side.
    @WireName("dev.pando.cluster.SessionFrame$Reset")
    record Reset(long yours, long mine) implements SessionFrame {}

    /// I part, and want no session until one of us is told to.
    @WireName("dev.pando.cluster.SessionFrame$Bye")
    record Bye(long yours, long mine, NodeDown.Reason why) implements SessionFrame {}

    /// A later start of your node has taken its place.
    ///
    /// @param node whom this is for
    /// @param by the incarnation of the later start
    @Requires(Feature.SUPERSEDED)
    @WireName("dev.pando.cluster.SessionFrame$Superseded")
    record Superseded(String node, long by) implements SessionFrame {}
}
