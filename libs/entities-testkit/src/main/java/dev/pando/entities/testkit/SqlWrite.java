package dev.pando.entities.testkit;

import dev.pando.sql.internal.entities.Write;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One call of `effects().write`, as the test kit records it.
///
/// ```java
/// var order = EntityTester.of(new Order("17"));
/// order.call(new Order.Place());
/// assertThat(order.writes()).containsExactly(SqlWrite.of("insert into orders (id) values (?)", "17"));
/// ```
///
/// @param parameters as the handler has passed them
public record SqlWrite(String sql, List<@Nullable Object> parameters) {

    /// Stands for code on a connection. The test kit has no SQL database, and does not run that code.
    public static final SqlWrite CODE = of("(code)");

    public static SqlWrite of(String sql, @Nullable Object... parameters) {
        return new SqlWrite(
                sql,
                Collections.<@Nullable Object>unmodifiableList(Arrays.<@Nullable Object>asList(parameters.clone())));
    }

    static SqlWrite from(Write write) {
        return write instanceof Write.Statement statement
                ? new SqlWrite(statement.sql(), statement.parameters())
                : CODE;
    }
}
