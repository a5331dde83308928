package dev.pando.cluster.internal.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pando.core.ExitException;
import dev.pando.core.Name;
import dev.pando.core.Node;
import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class GroupTableTest {

    /// A killed server's code may go on for a moment; what it does must not mix with what the next one does.
    @Test
    void aServerThatWasReplacedChangesNothingAnyMore() {
        try (Node node = Node.start("a")) {
            GroupTable table = new GroupTable(node, new Name("nobody"));
            NodeName owner = NodeName.of("x");
            Pid pid = new Pid(owner, 1, 1);
            GroupTable.Writer former = table.take();
            former.join("g", List.of(pid));
            GroupTable.Writer latter = table.take();

            List<Consumer<GroupTable.Writer>> changes = List.of(
                    writer -> writer.join("g", List.of(pid)),
                    writer -> writer.leave("g", List.of(pid)),
                    writer -> writer.replace(owner, Map.of()),
                    writer -> writer.drop(owner),
                    GroupTable.Writer::close,
                    GroupTable.Writer::snapshot,
                    GroupTable.Writer::takeUntold);
            for (Consumer<GroupTable.Writer> change : changes) {
                assertThatThrownBy(() -> change.accept(former)).isInstanceOf(ExitException.class);
            }

            assertThat(table.members("g")).containsExactly(pid);
            latter.drop(owner);
            assertThat(table.groups()).isEmpty();
        }
    }
}
