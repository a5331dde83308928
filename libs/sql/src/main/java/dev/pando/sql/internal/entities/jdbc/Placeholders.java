package dev.pando.sql.internal.entities.jdbc;

import dev.pando.sql.internal.entities.Item;
import dev.pando.sql.internal.jdbc.Product;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Expands the names in braces in this package's SQL. States and types become literals, because a planner uses a
/// partial index only if it sees their values.
///
/// | placeholder | stands for |
/// |---|---|
/// | `{READY}`, `{WAITING}`, `{PARKED}`, `{DEAD}`, `{JOB}` | the [Status] of an item |
/// | `{MESSAGE}`, `{TIMER}`, `{ACTION}` | the type of an item |
/// | `{CLOCK}` | the database's time |
/// | `{items i by inbox}` | the table of items with the alias `i`, read through the index `inbox` |
/// | `{for update}`, `{for update skip locked}`, `{for share skip locked}` | the clause, where rows have locks |
final class Placeholders {

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(items (\\w+) by (\\w+)|[^}]+)}");

    private Placeholders() {}

    static String expand(String sql, Product product) {
        return PLACEHOLDER
                .matcher(sql)
                .replaceAll(found -> Matcher.quoteReplacement(
                        found.group(2) == null
                                ? value(found.group(1), product)
                                : product.items(found.group(2), found.group(3))));
    }

    private static String value(String name, Product product) {
        return switch (name) {
            case "READY", "WAITING", "PARKED", "DEAD", "JOB" -> Integer.toString(Status.valueOf(name).code);
            case "MESSAGE", "TIMER", "ACTION" -> Integer.toString(Columns.code(Item.Type.valueOf(name)));
            case "CLOCK" -> product.clock();
            case "for update" -> product.forUpdate();
            case "for update skip locked" -> product.skipLocked("update");
            case "for share skip locked" -> product.skipLocked("share");
            default -> throw new IllegalArgumentException("unknown placeholder {" + name + "}");
        };
    }
}
