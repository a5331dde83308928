package dev.pando.horde.internal.registry;

import dev.pando.core.Pid;
import dev.pando.core.wire.WireName;
import java.util.List;

/// Consecutive changes of a server's log, for its copy on another node.
///
/// @param from the copy's version before this batch
/// @param to the copy's version after it
/// @param whole whether the log is sent from its beginning. The copy then drops the names that are not sent again
/// @param last whether this batch brings the copy up to date
@WireName("dev.pando.horde.News")
record LogBatch(Pid server, long from, long to, boolean whole, boolean last, List<NameChange> changes) {

    LogBatch {
        changes = List.copyOf(changes);
    }
}
