package dev.pando.donations.service;

import dev.pando.cluster.Cluster;
import dev.pando.cluster.Groups;
import dev.pando.core.Call;
import dev.pando.core.Cast;
import dev.pando.core.ChildSpec;
import dev.pando.core.GenServer;
import dev.pando.core.Name;
import dev.pando.core.Node;
import dev.pando.core.Protocols;
import dev.pando.core.Self;
import dev.pando.core.Step;
import dev.pando.core.Strategy;
import dev.pando.core.Supervisable;
import dev.pando.core.Supervisor;
import dev.pando.observer.console.Console;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Notices for a region, such as that its bank is closed. Each node of the region keeps the last 100 in memory.
public final class Notices implements Supervisable {

    private static final Name BOARD = new Name("donations.notices");
    private static final int HISTORY_SIZE = 100;

    private final Node node;
    private final Optional<Groups> groups;
    private final Optional<String> region;

    /// The text of a notice, and when it was posted.
    public record Notice(String text, Instant time) {}

    private Notices(Node node, Optional<Groups> groups, Optional<String> region) {
        this.node = node;
        this.groups = groups;
        this.region = region;
        node.addProtocols(Protocols.of(Message.class));
    }

    /// The notices of a node without a cluster.
    public static Notices local(Node node, Optional<String> region) {
        return new Notices(node, Optional.empty(), region);
    }

    /// The notices of a cluster, whose nodes form a group for each region.
    ///
    /// @param region that of this node, if it has one
    public static Notices of(Cluster cluster, Optional<String> region) {
        return new Notices(cluster.node(), Optional.of(Groups.of(cluster, "donations")), region);
    }

    /// Has a console show the groups of the regions.
    public Console shownBy(Console console) {
        return groups.map(console::groups).orElse(console);
    }

    /// To be started after the cluster's.
    @Override
    public ChildSpec childSpec() {
        List<ChildSpec> children = new ArrayList<>();
        groups.ifPresent(all -> children.add(all.childSpec()));
        children.add(ChildSpec.of(BOARD.value(), new Board(this)).name(BOARD));
        return ChildSpec.of(
                BOARD.value() + ".all", Supervisor.of(Strategy.REST_FOR_ONE, children.toArray(ChildSpec[]::new)));
    }

    /// Sends a notice to all nodes of a region that are reachable.
    ///
    /// @return how many they are
    int post(String to, Notice notice) {
        if (groups.isPresent()) {
            return groups.get().broadcast(to, new Post(notice));
        }
        if (!region.equals(Optional.of(to))) {
            return 0;
        }
        node.cast(BOARD, new Post(notice));
        return 1;
    }

    /// The notices that this node has received, the newest first.
    List<Notice> here() {
        return node.call(BOARD, new All());
    }

    sealed interface Message {}

    record Post(Notice notice) implements Message, Cast {}

    record All() implements Message, Call<List<Notice>> {}

    private void join() {
        if (groups.isPresent() && region.isPresent()) {
            groups.get().join(region.get(), Self.pid());
        }
    }

    /// The member of the region's group on this node.
    private record Board(Notices notices) implements GenServer<Message, List<Notice>> {

        @Override
        public List<Notice> init() {
            notices.join();
            return List.of();
        }

        @Override
        public Step<List<Notice>> handle(Message message, List<Notice> kept) {
            return switch (message) {
                case Post(Notice notice) -> {
                    List<Notice> more = new ArrayList<>(kept.subList(0, Math.min(kept.size(), HISTORY_SIZE - 1)));
                    more.addFirst(notice);
                    yield Step.noReply(List.copyOf(more));
                }
                case All all -> Step.reply(all, kept, kept);
            };
        }

        @Override
        public String toString() {
            return BOARD.value();
        }
    }
}
