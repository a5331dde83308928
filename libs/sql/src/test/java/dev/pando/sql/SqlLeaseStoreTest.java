package dev.pando.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pando.cluster.Singleton;
import dev.pando.core.Call;
import dev.pando.core.ChildSpec;
import dev.pando.core.GenServer;
import dev.pando.core.LeaseStore;
import dev.pando.core.LeaseStore.Row;
import dev.pando.core.Node;
import dev.pando.core.Protocols;
import dev.pando.core.StateStoreException;
import dev.pando.core.Step;
import dev.pando.core.Strategy;
import dev.pando.core.Supervisor;
import dev.pando.core.Token;
import dev.pando.postgres.PgBouncer;
import dev.pando.postgres.PostgresServer;
import dev.pando.postgres.SharedPostgres;
import dev.pando.sql.internal.jdbc.Sql;
import dev.pando.tools.Tools;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

@Timeout(120)
@Tag("slow")
final class SqlLeaseStoreTest {

    private static final int WRITERS = 4;

    @AutoClose
    private final Node node = Node.start("any");

    record Payer() implements GenServer<Payer.YourToken, Token> {
        record YourToken() implements Call<Token> {}

        @Override
        public Token init() {
            return Singleton.token();
        }

        @Override
        public Step<Token> handle(YourToken question, Token token) {
            return Step.reply(question, token, token);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"sqlite", "postgres", "h2"})
    void oneOfSeveralConcurrentWritersOfAVersionWins(String kind) throws Exception {
        try (Database database = DatabaseNodes.database(kind)) {
            LeaseStore store = SqlLeaseStore.of(new CountingSource(database));
            for (long version = 1; version <= 3; version++) {
                List<Future<Optional<Row>>> writes = new ArrayList<>();
                for (int writer = 0; writer < WRITERS; writer++) {
                    Optional<String> holder = version == 3 ? Optional.empty() : Optional.of("node" + writer);
                    var row = new Row(version, writer, holder, Duration.ofMillis(1_500));
                    writes.add(inProcess(
                            () -> store.compareAndSet("shop", "job", row) ? Optional.of(row) : Optional.empty()));
                }
                List<Row> winners = new ArrayList<>();
                for (Future<Optional<Row>> write : writes) {
                    write.get().ifPresent(winners::add);
                }

                assertThat(winners)
                        .containsExactly(
                                inProcess(() -> store.read("shop", "job")).get().orElseThrow());
            }
            assertThat(inProcess(() -> store.read("bank", "job")).get()).isEmpty();
            assertThat(inProcess(() -> store.read("shop", "other")).get()).isEmpty();
        }
    }

    @Test
    void aFailureNamesTheTable() throws Exception {
        try (Database database = Database.sqlite()) {
            LeaseStore store = SqlLeaseStore.of(new CountingSource(database));
            database.run("drop table pando_lease");

            assertThatThrownBy(() -> inProcess(() -> store.read("shop", "job")).get())
                    .isInstanceOf(ExecutionException.class)
                    .hasCauseInstanceOf(StateStoreException.class)
                    .hasMessageContaining("cannot read pando_lease");
        }
    }

    @Test
    void behindPgBouncerWithPoolsOfOneASingletonMovesAndTheFenceRefusesItsFormerToken(@TempDir Path folder)
            throws Exception {
        Tools.need(PostgresServer.programs().isPresent(), PostgresServer.MISSING);
        Tools.need(PgBouncer.program().isPresent(), PgBouncer.MISSING);
        String url = SharedPostgres.newDatabase();
        try (PgBouncer bouncer = PgBouncer.start(folder, url);
                var nodes = new DatabaseNodes()) {
            var source = new PGSimpleDataSource();
            source.setUrl(bouncer.url(url));
            source.setUser(PostgresServer.USER);
            Node alpha = nodes.node("alpha");
            Token first = start(alpha, nodes.poolOfOne(source)).call(new Payer.YourToken(), DatabaseNodes.TIMEOUT);
            Singleton atBeta = start(nodes.node("beta"), nodes.poolOfOne(source));
            assertThat(atBeta.call(new Payer.YourToken(), DatabaseNodes.TIMEOUT))
                    .isEqualTo(first);

            alpha.close();
            Token second = atBeta.call(new Payer.YourToken(), DatabaseNodes.TIMEOUT);

            assertThat(second.node().name()).isEqualTo("beta");
            TokenFence fence = TokenFence.in("fence");
            try (Connection connection = source.getConnection()) {
                Sql.execute(connection, fence.createTable());
                connection.setAutoCommit(false);
                assertThat(fence.admit(connection, "payer", second)).isInstanceOf(Admission.Admitted.class);
                assertThat(fence.admit(connection, "payer", first)).isInstanceOf(Admission.Refused.class);
            }
        }
    }

    private static Singleton start(Node node, DataSource source) {
        node.addProtocols(Protocols.of(Payer.class));
        DatabaseCluster member = DatabaseCluster.of(node, source, "shop");
        // Longer than the test, so only a release lets the singleton move.
        LeaseStore leases = SqlLeaseStore.of(source, Duration.ofMinutes(10));
        Singleton payer = Singleton.of(member.cluster(), ChildSpec.of("payer", new Payer()), leases);
        node.start(Supervisor.of(Strategy.REST_FOR_ONE, member.cluster(), member, payer));
        return payer;
    }

    private <T> Future<T> inProcess(Callable<T> work) {
        var task = new FutureTask<>(work);
        node.spawn(task::run);
        return task;
    }
}
