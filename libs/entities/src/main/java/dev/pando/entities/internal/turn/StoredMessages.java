package dev.pando.entities.internal.turn;

import dev.pando.core.Node;
import dev.pando.core.internal.CoreAccess;
import dev.pando.core.wire.StateMigration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads the messages, timers and actions that any build has stored. Thread-safe.
public final class StoredMessages {

    private static final Logger log = LoggerFactory.getLogger(StoredMessages.class);

    private final Node node;
    private final Set<String> reportedFields = ConcurrentHashMap.newKeySet();

    public StoredMessages(Node node) {
        this.node = node;
    }

    /// This runs the user's code.
    public Object read(byte[] payload, List<StateMigration<?>> migrations) {
        CoreAccess.StoredMessage message =
                CoreAccess.readStoredMessage(node.codec().acrossPackages(), payload, migrations);
        for (String field : message.skippedFields()) {
            if (reportedFields.add(field)) {
                log.warn(
                        "this build does not know the field {} of a stored message, and skips it. If you have removed"
                                + " it, name it in @RemovedFields",
                        field);
            }
        }
        return message.value();
    }
}
