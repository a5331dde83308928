package dev.pando.cluster.internal.sessions;

import dev.pando.cluster.NodeDown.Reason;
import org.slf4j.event.Level;

/// The log texts for the end of a session.
final class SessionEnds {

    private SessionEnds() {}

    /// The text has two placeholders: this node and the other node.
    static String text(Reason why) {
        return switch (why) {
            case UNREACHABLE -> "{} has lost {}: it has crashed or hangs, or the network between the two is cut";
            case LEFT -> "{} sees that {} has left the cluster gracefully";
            case DISCONNECTED -> "{} is disconnected from {}: one of the two was told to, and connect takes it back";
            case RESTARTED -> "{} sees that {} was started again; what ran there before has ended";
            case RENEWED -> "{} has lost its connection to {}, with what was on its way, and connects again";
        };
    }

    static Level level(Reason why) {
        return switch (why) {
            case UNREACHABLE, RENEWED -> Level.WARN;
            case LEFT, DISCONNECTED, RESTARTED -> Level.INFO;
        };
    }
}
