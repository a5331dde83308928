package dev.pando.sql;

import java.sql.SQLException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

final class SqliteEntityStoreTest extends SqlEntityStoreContract {

    private static @Nullable Database database;

    @BeforeAll
    static void create() {
        database = Database.sqlite();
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
