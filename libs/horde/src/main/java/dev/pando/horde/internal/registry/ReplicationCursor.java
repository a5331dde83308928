package dev.pando.horde.internal.registry;

import dev.pando.core.Pid;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Tracks how much of this server's log one peer has been sent.
///
/// At most [#WINDOW] messages are unconfirmed. Later changes wait in the log, which holds each name once. So a
/// slow peer needs no memory here, and skips values that were replaced meanwhile.
final class ReplicationCursor {

    private static final int WINDOW = 2;

    final Pid peer;
    private final NameLog log;
    private final Deque<Long> unconfirmed = new ArrayDeque<>();
    /// Names in the log that cannot be sent.
    private final Set<Grant> skipped = new LinkedHashSet<>();
    private ListNode last;
    private long version;
    private boolean whole;
    /// The log's version when this server began to send the peer the whole log. The peer needs no older
    /// tombstones.
    private long begun;
    /// Whether the peer still has to be notified that its copy is complete.
    private boolean open = true;

    /// @param known up to which version the peer has the log
    ReplicationCursor(Pid peer, NameLog log, long known) {
        this.peer = peer;
        this.log = log;
        whole = known < log.floor() || known > log.version();
        version = whole ? 0 : known;
        last = whole ? log.head() : log.lastUpTo(known);
        begun = whole ? log.version() : 0;
    }

    /// Starts again from the beginning if the log has dropped tombstones that the peer lacks.
    private void restartIfBehind() {
        if (log.floor() > Math.max(version, begun)) {
            whole = true;
            version = 0;
            last = log.head();
            begun = log.version();
            unconfirmed.clear();
        }
    }

    /// Notes that the peer has confirmed all changes up to a version.
    void confirm(long upTo) {
        while (!unconfirmed.isEmpty() && unconfirmed.peek() <= upTo) {
            unconfirmed.remove();
        }
    }

    /// Whether the peer has confirmed the whole log.
    boolean isIdle() {
        return unconfirmed.isEmpty() && !open && version == log.version();
    }

    /// Whether there is something to send, and the window has room.
    boolean isDue() {
        return unconfirmed.size() < WINDOW && (open || version != log.version());
    }

    /// The next entries to send.
    List<LogEntry> next(int most) {
        restartIfBehind();
        List<LogEntry> entries = new ArrayList<>(Math.min(most, log.size()));
        for (ListNode node = last.next(); entries.size() < most && !log.isHead(node); node = node.next()) {
            if (node instanceof LogEntry entry) {
                entries.add(entry);
            }
        }
        return entries;
    }

    /// The version that the peer's copy will have once it has applied all messages sent so far.
    long version() {
        return version;
    }

    /// Whether the next message starts from the beginning of the log.
    boolean isWhole() {
        return whole;
    }

    /// Notes that entries were sent in one message.
    ///
    /// @param to the peer's version after it
    /// @param complete whether the message said that the copy is complete
    void sent(List<LogEntry> entries, long to, boolean complete) {
        if (!entries.isEmpty()) {
            last = entries.getLast();
        }
        version = to;
        whole = false;
        open = !complete;
        unconfirmed.add(to);
    }

    /// Skips an entry that is not serializable.
    void skip(LogEntry entry) {
        last = entry;
        if (entry instanceof Grant grant) {
            skipped.add(grant);
        }
    }

    /// The checksum that the peer's copy must have when it is complete.
    long digest() {
        return log.digest(skipped);
    }

    /// Must be called before a list node is removed from the log.
    @SuppressWarnings("ReferenceEquality")
    void removing(ListNode node) {
        if (last == node) {
            last = node.previous();
        }
        if (!skipped.isEmpty() && node instanceof Grant grant) {
            skipped.remove(grant);
        }
    }
}
