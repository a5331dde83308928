package dev.pando.proof.chaos.testbed;

import dev.pando.cli.UsageException;
import java.util.List;
import java.util.Locale;

/// An enum constant that users name on the command line, such as a fault.
public interface Choice {

    String name();

    /// The name on the command line and in reports: `KILL_LEADER` is `kill-leader`.
    default String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// Finds a constant by its id. Case does not matter, and `_` may stand for `-`.
    ///
    /// @throws UsageException when none has this id
    static <C extends Choice> C parse(String option, String id, List<C> all) {
        return all.stream()
                .filter(one -> one.id().equalsIgnoreCase(id.replace('_', '-')))
                .findFirst()
                .orElseThrow(() -> new UsageException(option + ": '" + id + "' is none of " + ids(all)));
    }

    /// Parses the values of an option that selects some constants. Without values it selects all.
    static <C extends Choice> List<C> select(String option, List<String> ids, List<C> all) {
        return ids.isEmpty()
                ? all
                : ids.stream().map(id -> parse(option, id, all)).toList();
    }

    static List<String> ids(List<? extends Choice> all) {
        return all.stream().map(Choice::id).toList();
    }
}
