package dev.pando.cluster;

import dev.pando.core.Notice;
import dev.pando.core.Pid;
import dev.pando.core.Ref;
import java.util.List;

/// A change of a group, sent to its monitors. The notices of one monitor arrive in the order in which this node
/// learned of the changes. Apply them to the monitor's initial snapshot to get this node's current view.
public sealed interface GroupNotice extends Notice {

    /// The monitor, see [Groups#monitor].
    Ref ref();

    /// The group that has changed.
    Object group();

    /// The processes that joined or left. A process that has joined twice is listed twice.
    List<Pid> pids();

    /// Processes of one node are members from now on.
    record Joined(Ref ref, Object group, List<Pid> pids) implements GroupNotice {}

    /// Processes of one node are no longer members: they have left or ended, or their node is unreachable.
    record Left(Ref ref, Object group, List<Pid> pids) implements GroupNotice {}
}
