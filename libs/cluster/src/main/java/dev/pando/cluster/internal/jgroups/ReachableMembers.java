package dev.pando.cluster.internal.jgroups;

import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jgroups.Address;

/// Tracks which members this node can reach. Two members that cannot reach each other both stay in the group while
/// the oldest member reaches both.
///
/// A member is unreachable once it has missed its heartbeats and then two liveness checks in a row. Any message
/// from it makes it reachable again.
final class ReachableMembers {

    private static final int QUESTIONS = 2;
    private static final int SILENT_MAX = 64;

    private final Consumer<Address> renew;
    private Consumer<List<Address>> told = _ -> {};
    private List<Address> members = List.of();
    private List<Address> heard = List.of();
    /// The number of unanswered checks of each silent member, including members that have left the view since.
    private final Map<Address, Integer> silent = new LinkedHashMap<>();
    /// A copy of the keys of [#silent], so that the messages of all other members pass without the lock.
    private volatile Set<Address> silentCopy = new HashSet<>();

    /// The members that may be silent for longer than the others. It has no lock, because the listener waits for
    /// the threads that write it.
    private final Map<Address, Duration> timeouts = new ConcurrentHashMap<>();

    /// @param renew replaces the connection to a member
    ReachableMembers(Consumer<Address> renew) {
        this.renew = renew;
    }

    /// Sets the listener that gets the reachable members after each view and each change.
    synchronized void onChange(Consumer<List<Address>> listener) {
        told = listener;
    }

    /// The group has a new view.
    synchronized void viewInstalled(List<Address> installed) {
        members = List.copyOf(installed);
        timeouts.keySet().retainAll(members);
        heard = heard();
        told.accept(heard);
    }

    /// Lets a member be silent for longer, until it leaves the group.
    void extendTimeout(Address member, Duration timeout) {
        timeouts.put(member, timeout);
    }

    /// How long a member may be silent, if the others may be for the standard time.
    Duration timeout(Address member, Duration standard) {
        Duration extended = timeouts.getOrDefault(member, standard);
        return extended.compareTo(standard) > 0 ? extended : standard;
    }

    /// The heartbeats of these members are missing.
    synchronized void heartbeatsMissed(Collection<Address> from) {
        from.forEach(member -> silent.putIfAbsent(member, 0));
        while (silent.size() > Math.max(SILENT_MAX, members.size())) {
            silent.remove(silent.keySet().iterator().next());
        }
        silentCopy = new HashSet<>(silent.keySet());
    }

    /// These members were asked whether they live, and have not answered.
    void unanswered(Collection<Address> by) {
        List<Address> lost;
        synchronized (this) {
            lost = by.stream().filter(silent::containsKey).toList();
            lost.forEach(member -> silent.merge(member, 1, Integer::sum));
            tellIfChanged();
        }
        lost.forEach(renew);
    }

    /// A message has come.
    void heard(Address from) {
        if (silentCopy.contains(from)) {
            synchronized (this) {
                silent.remove(from);
                silentCopy = new HashSet<>(silent.keySet());
                tellIfChanged();
            }
        }
    }

    /// Whether the heartbeats of a member are missing, and nothing has come from it since.
    synchronized boolean isSilent(Address member) {
        return silent.containsKey(member);
    }

    /// Whether any node, in the view or not, has become unreachable.
    synchronized boolean missesAny() {
        return silent.values().stream().anyMatch(questions -> questions > 0);
    }

    /// Whether one of these members has become unreachable.
    synchronized boolean missesAnyOf(Collection<Address> some) {
        return some.stream().anyMatch(member -> silent.getOrDefault(member, 0) > 0);
    }

    private void tellIfChanged() {
        List<Address> now = heard();
        if (!now.equals(heard)) {
            heard = now;
            told.accept(now);
        }
    }

    private List<Address> heard() {
        return members.stream()
                .filter(member -> silent.getOrDefault(member, 0) < QUESTIONS)
                .toList();
    }
}
