package dev.pando.sql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.sql.internal.entities.EntityStore;
import dev.pando.sql.internal.jdbc.Sql;
import java.sql.SQLException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

final class SqliteEntityStoreTest extends SqlEntityStoreContract {

    @AutoClose
    private static @Nullable Database database;

    @BeforeAll
    static void create() {
        database = Database.sqlite();
    }

    @Override
    Database database() {
        return Objects.requireNonNull(database);
    }

    @Test
    void commitsAreForcedToTheDiskAgainAfterARenewal() throws SQLException {
        var source = new PlainSource(database());
        try (EntityStore plain = SqlEntityStore.open(source, clusterName("one"))) {
            assertThat(plain.membership().renew(ANN, LEASE).shards()).hasSize(2);
            assertThat(Sql.text(source.connections.getFirst(), "pragma synchronous"))
                    .isEqualTo("2");
        }
    }
}
