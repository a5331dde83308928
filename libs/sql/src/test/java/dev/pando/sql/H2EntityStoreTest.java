package dev.pando.sql;

import java.sql.SQLException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/// H2 runs the same code as SQLite, with other indexes.
@Tag("thorough")
final class H2EntityStoreTest extends SqlEntityStoreContract {

    private static @Nullable Database database;

    @BeforeAll
    static void create() throws SQLException {
        database = Database.h2();
    }

    @AfterAll
    static void drop() throws SQLException {
        if (database != null) {
            database.close();
        }
    }

    @Override
    Database database() {
        return Objects.requireNonNull(database);
    }
}
