package dev.pando.sql;

import java.sql.SQLException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

@Tag("slow")
final class PostgresEntityStoreTest extends SqlEntityStoreContract {

    @AutoClose
    private static @Nullable Database database;

    @BeforeAll
    static void create() throws SQLException {
        database = Database.postgres();
    }

    @Override
    Database database() {
        return Objects.requireNonNull(database);
    }
}
