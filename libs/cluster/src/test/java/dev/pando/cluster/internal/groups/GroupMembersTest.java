package dev.pando.cluster.internal.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

class GroupMembersTest {

    private static final NodeName A = NodeName.of("a");
    private static final NodeName B = NodeName.of("b");
    private static final NodeName C = NodeName.of("c");

    private static Pid pid(NodeName node, long serial) {
        return new Pid(node, 7, serial);
    }

    private static NodeMembers onNode(NodeName node, long... serials) {
        NodeMembers onNode = NodeMembers.of(node);
        for (long serial : serials) {
            onNode = onNode.plus(pid(node, serial));
        }
        return onNode;
    }

    @Test
    void membersComeNodeByNodeInWhateverOrderTheNodesWereHeardOf() {
        List<Pid> expected = List.of(pid(A, 5), pid(B, 1), pid(B, 1), pid(B, 3), pid(C, 2));

        for (List<NodeMembers> order : List.of(
                List.of(onNode(A, 5), onNode(B, 3, 1, 1), onNode(C, 2)),
                List.of(onNode(C, 2), onNode(B, 3, 1, 1), onNode(A, 5)))) {
            GroupMembers members = GroupMembers.none(1);
            for (NodeMembers onNode : order) {
                members = members.with(onNode);
            }
            assertThat(members).isEqualTo(expected);
            List<Pid> visited = new ArrayList<>();
            members.forEach(visited::add);
            assertThat(visited).isEqualTo(expected);
            assertThat(members.nodes()).containsExactly(A, B, C);
        }
    }

    @Property(tries = 2)
    void addingReplacingAndRemovingNodesAgreesWithASortedMap(@ForAll Random random) {
        Map<NodeName, List<Pid>> model = new TreeMap<>();
        GroupMembers members = GroupMembers.none(1);

        for (int step = 0; step < 1_000; step++) {
            NodeName node = NodeName.of("node" + random.nextInt(20));
            long[] serials = LongStream.rangeClosed(1, random.nextInt(3)).toArray();
            members = members.with(onNode(node, serials));
            model.put(
                    node,
                    LongStream.of(serials).mapToObj(serial -> pid(node, serial)).toList());

            assertThat(members)
                    .hasSize(model.values().stream().mapToInt(List::size).sum());
            assertThat(members)
                    .isEqualTo(model.values().stream().flatMap(List::stream).toList());
            for (Map.Entry<NodeName, List<Pid>> entry : model.entrySet()) {
                assertThat(members.only(entry.getKey())).isEqualTo(entry.getValue());
            }
        }
    }

    @Test
    void aNodeWithoutMembersIsNotThere() {
        GroupMembers members =
                GroupMembers.none(1).with(onNode(A, 1)).with(onNode(B, 1)).with(NodeMembers.of(A));

        assertThat(members).containsExactly(pid(B, 1));
        assertThat(members.nodes()).containsExactly(B);
        assertThat(members.with(NodeMembers.of(C)).nodes()).containsExactly(B);
        assertThat(members.with(NodeMembers.of(B))).isEmpty();
    }

    @Test
    void oneNodesMembersAreFoundWithoutTheOthers() {
        GroupMembers members = GroupMembers.none(1).with(onNode(A, 1)).with(onNode(B, 2, 2));

        assertThat(members.only(B)).containsExactly(pid(B, 2), pid(B, 2));
        assertThat(members.only(C)).isEmpty();
        assertThat(members.contains(pid(B, 2))).isTrue();
        assertThat(members.contains(pid(B, 1))).isFalse();
        assertThat(members.contains(pid(C, 2))).isFalse();
    }

    @Test
    void theListIsNobodysToChange() {
        GroupMembers members = GroupMembers.none(1).with(onNode(A, 1));

        assertThatThrownBy(() -> members.add(pid(A, 2))).isInstanceOf(UnsupportedOperationException.class);
        assertThatThrownBy(() -> members.get(1)).isInstanceOf(IndexOutOfBoundsException.class);
        assertThatThrownBy(() -> members.get(-1)).isInstanceOf(IndexOutOfBoundsException.class);
    }
}
