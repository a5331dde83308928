package dev.pando.horde.internal.registry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import dev.pando.horde.ConflictPolicy;
import dev.pando.horde.internal.WorkerIds;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;

/// One node's share of a registry without any process: its table and index, and what has come of conflicts. What
/// listeners would be told is checked as it comes.
final class Share implements NameTable.Outcome, NameIndex.Listener {

    /// A claim that has met another.
    record Meeting(Grant mine, Grant other) {}

    final Pid server;
    final NameIndex index;
    final NameTable table;
    final List<Meeting> lost = new ArrayList<>();
    final List<Meeting> kept = new ArrayList<>();
    /// What was told to listeners, `+` or `-` before the stamp.
    final List<String> notices;
    /// What can be found, by what listeners were told.
    final Set<List<Object>> shown;

    private final Function<Grant, List<Object>> identity;
    private BiFunction<Grant, Grant, Object> merge = (mine, _) -> mine.value;

    private Share(Pid server, Function<NameIndex.Listener, NameIndex> index, Function<Grant, List<Object>> identity) {
        this.server = server;
        this.notices = new ArrayList<>();
        this.shown = new LinkedHashSet<>();
        this.index = index.apply(this);
        this.identity = identity;
        this.table = new NameTable(server, this.index, this);
    }

    private Share(Pid server, Share former) {
        this.server = server;
        this.notices = former.notices;
        this.shown = former.shown;
        this.index = former.index;
        this.identity = former.identity;
        this.merge = former.merge;
        this.table = new NameTable(server, index, this);
    }

    static Share unique(String node, ConflictPolicy policy) {
        return unique(pid(node, 1, 1), policy);
    }

    static Share unique(Pid server, ConflictPolicy policy) {
        Share share = new Share(server, listener -> new UniqueIndex(policy, listener), grant -> List.of(grant.key));
        share.merge = (mine, other) -> policy.merge(mine.entry(), other.entry());
        return share;
    }

    static Share duplicate(Pid server) {
        return new Share(server, DuplicateIndex::new, grant -> List.of(grant.key, grant.token()));
    }

    /// The same node's next server.
    Share restarted(Pid next) {
        return new Share(next, this);
    }

    static Pid pid(String node, long incarnation, long serial) {
        return new Pid(NodeName.of(node), incarnation, serial);
    }

    /// A process of this node.
    Pid process(long serial) {
        return new Pid(server.node(), server.incarnation(), serial);
    }

    Grant grant(Object key, long stamp) {
        return table.grant(key, process(1000 + stamp), "v" + stamp, stamp, WorkerIds.NONE);
    }

    @Override
    public void lost(Grant mine, Grant winner) {
        lost.add(new Meeting(mine, winner));
    }

    @Override
    public void kept(Grant mine, Grant loser) {
        kept.add(new Meeting(mine, loser));
        Object merged = merge.apply(mine, loser);
        if (!merged.equals(mine.value)) {
            table.update(mine, merged);
        }
    }

    @Override
    public void registered(Grant grant) {
        notices.add("+" + grant.stamp);
        assertThat(shown.add(identity.apply(grant)))
                .as("%s: +%s of %s comes when nothing else is there, after %s", server, grant.stamp, grant.key, notices)
                .isTrue();
    }

    @Override
    public void unregistered(Grant grant) {
        notices.add("-" + grant.stamp);
        assertThat(shown.remove(identity.apply(grant)))
                .as("%s: -%s of %s goes when it is there, after %s", server, grant.stamp, grant.key, notices)
                .isTrue();
    }

    // ---- both ends of a link, without anything between them

    /// Lets another server hear all that it has not heard yet, in pieces.
    void tellAll(Share hearer, int most) {
        ReplicationCursor cursor = table.cursor(hearer.server).orElseThrow();
        while (cursor.isDue()) {
            hearer.table.apply(next(cursor, most));
            cursor.confirm(cursor.version());
        }
    }

    LogBatch next(ReplicationCursor cursor, int most) {
        List<LogEntry> entries = cursor.next(most);
        boolean last = entries.size() < most;
        long to = last ? table.own().version() : entries.getLast().version;
        LogBatch batch = new LogBatch(
                server,
                cursor.version(),
                to,
                cursor.isWhole(),
                last,
                entries.stream().map(NameChange::of).toList());
        cursor.sent(entries, to, last);
        return batch;
    }

    /// Has this one and another meet, and ask each other.
    void meet(Share other) {
        other.table.startSending(server, table.meet(other.server));
        table.startSending(other.server, other.table.meet(server));
    }

    boolean matches(Share of) {
        return table.matches(of.server, of.table.own().version(), of.table.own().digest());
    }
}
