package dev.pando.horde.internal.registry;

import dev.pando.core.Pid;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The names that the processes of one node hold, ordered by their last change. The registry's server on that node
/// has the original; every other node has a copy.
///
/// Each change moves a name to the end of the log and gives it the next version. A name that is given up leaves a
/// [NameTombstone]. So the delta for a copy is exactly the entries after its version, and has each name once. Old
/// tombstones are dropped. A copy that has missed a dropped tombstone is sent the whole log.
final class NameLog {

    private static final int TOMBSTONES_MIN = 1_000;
    /// A large log keeps one tombstone per this many names.
    private static final int NAMES_PER_TOMBSTONE = 4;

    final Pid server;
    /// Whether this is the log of this node, and not a copy.
    final boolean isOwn;

    private final ListNode head = new ListNode();
    private final Deque<NameTombstone> tombstones = new ArrayDeque<>();
    private final List<ReplicationCursor> cursors = new ArrayList<>();
    private long version;
    private long floor;
    private int size;
    private long digest;

    NameLog(Pid server, boolean isOwn) {
        this.server = server;
        this.isOwn = isOwn;
    }

    /// The version of the last change, or 0.
    long version() {
        return version;
    }

    /// Sets the version of a copy.
    void advanceTo(long upTo) {
        version = upTo;
    }

    /// The lowest version from which a copy can be updated by a delta. An older copy has to be sent the whole log.
    long floor() {
        return floor;
    }

    int size() {
        return size;
    }

    int tombstones() {
        return tombstones.size();
    }

    /// A checksum of the names and their versions. It is a sum, so that a change costs the same however long the
    /// log is.
    long digest() {
        return digest;
    }

    /// The digest of the log without some of its names.
    long digest(Collection<Grant> without) {
        return digest - without.stream().mapToLong(NameLog::mix).sum();
    }

    long nextVersion() {
        version++;
        return version;
    }

    void append(Grant grant) {
        head.previous().insertAfter(grant);
        size++;
        digest += mix(grant);
    }

    /// Removes a name without leaving a tombstone.
    void remove(Grant grant) {
        unlink(grant);
        size--;
        digest -= mix(grant);
    }

    /// Removes a name and leaves a tombstone.
    NameTombstone end(Grant grant) {
        return end(grant, null);
    }

    /// As [#end(Grant)], for a registration that has lost a conflict. The tombstone keeps its value for the winner
    /// to merge.
    NameTombstone lose(Grant grant) {
        return end(grant, grant);
    }

    private NameTombstone end(Grant grant, @Nullable Grant lost) {
        remove(grant);
        NameTombstone tombstone = new NameTombstone(grant.key, grant.stamp, nextVersion(), lost);
        head.previous().insertAfter(tombstone);
        tombstones.add(tombstone);
        while (tombstones.size() > Math.max(TOMBSTONES_MIN, size / NAMES_PER_TOMBSTONE)) {
            NameTombstone oldest = tombstones.remove();
            floor = oldest.version;
            unlink(oldest);
        }
        return tombstone;
    }

    private void unlink(ListNode node) {
        cursors.forEach(cursor -> cursor.removing(node));
        node.unlink();
    }

    /// Inserts a bookmark behind the last entry. The caller unlinks it.
    ListNode bookmark() {
        ListNode bookmark = new ListNode();
        head.previous().insertAfter(bookmark);
        return bookmark;
    }

    /// The names before a bookmark.
    @SuppressWarnings("ReferenceEquality")
    List<Grant> before(ListNode bookmark) {
        List<Grant> found = new ArrayList<>();
        for (ListNode node = head.next(); node != bookmark; node = node.next()) {
            if (node instanceof Grant grant) {
                found.add(grant);
            }
        }
        return found;
    }

    /// Calls the action with each name, which it may remove.
    @SuppressWarnings("ReferenceEquality")
    void forEach(Consumer<Grant> action) {
        ListNode node = head.next();
        while (node != head) {
            ListNode next = node.next();
            if (node instanceof Grant grant) {
                action.accept(grant);
            }
            node = next;
        }
    }

    @SuppressWarnings("ReferenceEquality")
    boolean isHead(ListNode node) {
        return node == head;
    }

    /// The last list node whose version is at most `upTo`.
    ListNode lastUpTo(long upTo) {
        ListNode node = head.previous();
        while (node instanceof LogEntry entry && entry.version > upTo) {
            node = node.previous();
        }
        return node;
    }

    ListNode head() {
        return head;
    }

    void add(ReplicationCursor cursor) {
        cursors.add(cursor);
    }

    void remove(ReplicationCursor cursor) {
        cursors.remove(cursor);
    }

    /// The checksum of one name. It leaves out the key, whose hash code can differ between nodes.
    private static long mix(Grant grant) {
        long h = grant.stamp * 0x9E37_79B9_7F4A_7C15L ^ grant.version * 0xC2B2_AE3D_27D4_EB4FL ^ grant.pid.serial();
        h = (h ^ h >>> 32) * 0xD6E8_FEB8_6659_FD93L;
        return h ^ h >>> 29;
    }
}
