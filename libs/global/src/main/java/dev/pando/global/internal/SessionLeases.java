package dev.pando.global.internal;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/// The leases that the sessions of all nodes have while this voter leads.
///
/// A node may hold names for the length of a lease, which begins when it *asks* for it. The leader answers after a
/// majority has confirmed that it still leads. The next leader is therefore elected after the node has asked. It
/// begins by giving every session a full lease, so no session ends for the voters before its lease ends for the node
/// (Gray and Cheriton, "Leases", 1989).
///
/// The leader waits for another tenth of the lease, since clocks drift.
final class SessionLeases {

    /// The leader waits for this part of a lease in addition.
    private static final int SPARE = 10;

    /// When each session can be ended.
    private final Map<Long, Long> ends = new HashMap<>();

    /// The sessions that the voters were asked to end.
    private final Set<Long> ending = new LinkedHashSet<>();

    /// The latest term in which this voter has led.
    private int term;

    static long withSpare(long leaseNanos) {
        return leaseNanos + leaseNanos / SPARE;
    }

    /// Begins a new term, unless it has begun already. Its predecessor may have renewed each lease just now.
    ///
    /// @return whether the term is new
    boolean lead(int newTerm, GrantBook book, long nanos) {
        if (term == newTerm) {
            return false;
        }
        term = newTerm;
        ending.clear();
        ends.clear();
        book.sessions().forEach(session -> extend(session, book.leaseNanos(session), nanos));
        return true;
    }

    void extend(long session, long leaseNanos, long nanos) {
        ends.put(session, nanos + withSpare(leaseNanos));
    }

    boolean isOver(long session, long nanos) {
        return nanos - ends.getOrDefault(session, Long.MAX_VALUE) >= 0;
    }

    /// Notes that the voters are asked to end a session, which cannot be renewed any more.
    ///
    /// @return whether they are asked for the first time
    boolean end(long session) {
        return ending.add(session);
    }

    boolean isEnding(long session) {
        return ending.contains(session);
    }
}
