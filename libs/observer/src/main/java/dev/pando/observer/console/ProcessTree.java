package dev.pando.observer.console;

import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The processes of a node below those that started them.
///
/// @param more how many processes of the node are left out; said at its root
record ProcessTree(
        Optional<Pid> pid,
        Optional<String> name,
        String type,
        boolean supervisor,
        Optional<String> strategy,
        int restarts,
        int mailbox,
        List<ProcessTree> children,
        Optional<Integer> more) {

    /// Deeper ones are shown at this depth: a program may start a million processes, each from the last one.
    private static final int DEPTH_MAX = 50;

    /// @param rows parents before their children
    /// @param all how many processes the node has
    static ProcessTree of(NodeName node, List<ProcessRow> rows, int all) {
        Map<Pid, ProcessTree> made = new LinkedHashMap<>();
        Map<Pid, Integer> depths = new LinkedHashMap<>();
        Optional<Integer> more = all > rows.size() ? Optional.of(all - rows.size()) : Optional.empty();
        ProcessTree root = new ProcessTree(
                Optional.empty(),
                Optional.of(node.toString()),
                "node",
                false,
                Optional.empty(),
                0,
                0,
                new ArrayList<>(),
                more);
        for (ProcessRow row : rows) {
            ProcessTree tree = new ProcessTree(
                    Optional.of(row.pid()),
                    row.name(),
                    row.type(),
                    row.supervisor(),
                    row.strategy(),
                    row.restarts(),
                    row.mailbox(),
                    new ArrayList<>(),
                    Optional.empty());
            made.put(row.pid(), tree);
            int depth =
                    row.parent().map(parent -> depths.getOrDefault(parent, 0)).orElse(0) + 1;
            depths.put(row.pid(), depth);
            ProcessTree above = row.parent()
                    .flatMap(parent -> Optional.ofNullable(made.get(parent)))
                    .filter(_ -> depth < DEPTH_MAX)
                    .orElse(root);
            above.children().add(tree);
        }
        return root;
    }
}
