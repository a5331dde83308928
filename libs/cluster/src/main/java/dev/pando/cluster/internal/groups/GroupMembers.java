package dev.pando.cluster.internal.groups;

import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.RandomAccess;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The members of one group on all nodes, ordered by node. Immutable, so readers get it without a copy.
public final class GroupMembers extends AbstractList<Pid> implements RandomAccess {

    private static final Comparator<NodeMembers> BY_NODE = Comparator.comparing(NodeMembers::node);

    private final long number;
    private final List<NodeMembers> byNode;
    private final int size;

    /// @param byNode one of each node, in order of their names; none is empty
    private GroupMembers(long number, List<NodeMembers> byNode, int size) {
        this.number = number;
        this.byNode = byNode;
        this.size = size;
    }

    /// An empty group.
    ///
    /// @param number orders groups by when this node learned of them
    static GroupMembers none(long number) {
        return new GroupMembers(number, List.of(), 0);
    }

    long number() {
        return number;
    }

    /// The members on one node, without copying.
    NodeMembers on(NodeName node) {
        NodeMembers nobody = NodeMembers.of(node);
        int place = Collections.binarySearch(byNode, nobody, BY_NODE);
        return place < 0 ? nobody : byNode.get(place);
    }

    /// The nodes that have members.
    public List<NodeName> nodes() {
        return byNode.stream().map(NodeMembers::node).toList();
    }

    /// The same with other members on one node.
    GroupMembers with(NodeMembers changed) {
        List<NodeMembers> next = new ArrayList<>(byNode);
        int found = Collections.binarySearch(byNode, changed, BY_NODE);
        int before = found < 0 ? 0 : next.remove(found).size();
        if (!changed.isEmpty()) {
            next.add(found < 0 ? -found - 1 : found, changed);
        }
        return new GroupMembers(number, next, size - before + changed.size());
    }

    /// Those on one node.
    public GroupMembers only(NodeName node) {
        return none(number).with(on(node));
    }

    @Override
    public Pid get(int index) {
        int left = index;
        for (NodeMembers onNode : byNode) {
            if (left < onNode.size()) {
                return onNode.get(left);
            }
            left -= onNode.size();
        }
        throw new IndexOutOfBoundsException(index);
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public boolean contains(@Nullable Object wanted) {
        return wanted instanceof Pid pid && on(pid.node()).count(pid) > 0;
    }

    @Override
    public void forEach(Consumer<? super Pid> action) {
        for (NodeMembers onNode : byNode) {
            onNode.each((pid, times) -> {
                for (int i = 0; i < times; i++) {
                    action.accept(pid);
                }
            });
        }
    }
}
