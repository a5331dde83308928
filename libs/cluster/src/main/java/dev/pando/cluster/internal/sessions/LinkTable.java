package dev.pando.cluster.internal.sessions;

import dev.pando.cluster.PeerInfo;
import dev.pando.cluster.spi.Engine;
import dev.pando.core.Node;
import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import dev.pando.core.spi.Transport.Peer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/// Lists the links of a node, those of them that have a session, and the processes that subscribe to changes.
///
/// Thread-safe. It waits for no link and no engine while it holds its lock.
final class LinkTable {

    private static final int FORMERS_MAX = 64;
    private static final int TIMEOUTS_MAX = 1024;

    private final Node node;
    private final Map<Engine.Member, PeerLink> links = new LinkedHashMap<>();
    private final Map<String, Up> up = new TreeMap<>();
    /// The last members that were lost.
    private final Map<Engine.Member, PeerLink.Former> formers = new LinkedHashMap<>();
    /// The failure timeout of the last session with each node, which a quorum needs after that session has ended.
    private final SequencedMap<String, Duration> timeouts = new LinkedHashMap<>();
    private final Set<Pid> subscribers = new LinkedHashSet<>();
    private List<Engine.Member> view = List.of();

    /// The nodes of [#up], which each start of a worker reads.
    private volatile List<NodeName> nodes = List.of();

    /// A link that has a session.
    record Up(NodeName node, long incarnation, PeerLink link) {

        PeerInfo info() {
            return link.info(node, incarnation);
        }
    }

    /// The links that a view has removed and added.
    record ViewChange(List<PeerLink> gone, List<PeerLink> come) {}

    /// The subscribers to notify that a session has begun or ended. They are read atomically with the change, so a
    /// process that sees a node listed and then subscribes gets no `NodeUp` for it.
    ///
    /// @param nodes how many are in the cluster now, with this one
    record SessionChange(List<Pid> subscribers, int nodes) {}

    LinkTable(Node node) {
        this.node = node;
    }

    // ---- members

    /// Keeps one link for each other member of a view.
    synchronized ViewChange install(
            List<Engine.Member> members, Predicate<Engine.Member> isSelf, Function<Engine.Member, PeerLink> newLink) {
        view = members;
        Set<Engine.Member> others = new LinkedHashSet<>(members);
        others.removeIf(isSelf);
        List<PeerLink> gone = links.values().stream()
                .filter(link -> !others.contains(link.member()))
                .toList();
        links.keySet().retainAll(others);
        List<PeerLink> come = new ArrayList<>();
        for (Engine.Member member : others) {
            if (!links.containsKey(member)) {
                PeerLink link = newLink.apply(member);
                links.put(member, link);
                come.add(link);
            }
        }
        return new ViewChange(gone, come);
    }

    /// The first member of the view, if there is a view.
    synchronized Optional<Engine.Member> oldest() {
        return view.stream().findFirst();
    }

    synchronized List<PeerLink> all() {
        return List.copyOf(links.values());
    }

    synchronized int linkCount() {
        return links.size();
    }

    synchronized Optional<PeerLink> of(Engine.Member member) {
        return Optional.ofNullable(links.get(member));
    }

    synchronized void remember(Engine.Member gone, PeerLink.Former former) {
        formers.remove(gone);
        if (formers.size() == FORMERS_MAX) {
            formers.remove(formers.keySet().iterator().next());
        }
        formers.put(gone, former);
    }

    /// The last known data of a lost member.
    synchronized Optional<PeerLink.Former> former(Engine.Member member) {
        return Optional.ofNullable(formers.get(member));
    }

    /// As [#former], unless the member is back.
    synchronized Optional<PeerLink.Former> lost(Engine.Member member) {
        return links.containsKey(member) ? Optional.empty() : former(member);
    }

    // ---- sessions

    synchronized SessionChange begun(PeerLink link, Peer peer, Duration failureTimeout) {
        timeouts.putLast(peer.node(), failureTimeout);
        if (timeouts.size() > TIMEOUTS_MAX) {
            timeouts.pollFirstEntry();
        }
        up.put(peer.node(), new Up(NodeName.of(peer.node()), peer.incarnation(), link));
        return change();
    }

    synchronized SessionChange ended(PeerLink link, Peer peer) {
        session(peer.node()).filter(one -> one.link() == link).ifPresent(_ -> up.remove(peer.node()));
        return change();
    }

    private SessionChange change() {
        nodes = up.values().stream().map(Up::node).toList();
        purgeSubscribers();
        return new SessionChange(List.copyOf(subscribers), up.size() + 1);
    }

    synchronized Optional<Up> session(String nodeName) {
        return Optional.ofNullable(up.get(nodeName));
    }

    synchronized Optional<Duration> failureTimeout(String nodeName) {
        return Optional.ofNullable(timeouts.get(nodeName));
    }

    synchronized int sessionCount() {
        return up.size();
    }

    /// In the order of the nodes' names.
    synchronized List<Up> sessions() {
        return List.copyOf(up.values());
    }

    List<NodeName> nodes() {
        return nodes;
    }

    // ---- subscribers

    synchronized void subscribe(Pid pid) {
        purgeSubscribers();
        subscribers.add(pid);
    }

    synchronized void unsubscribe(Pid pid) {
        subscribers.remove(pid);
    }

    /// Runs periodically, because a quiet cluster may never have a join or a leave to trigger it.
    private void purgeSubscribers() {
        subscribers.removeIf(pid -> !node.isAlive(pid));
    }

    synchronized int subscribers() {
        return subscribers.size();
    }
}
