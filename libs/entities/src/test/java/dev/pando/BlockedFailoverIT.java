package dev.pando;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.pando.core.Step;
import dev.pando.entities.internal.base.Problems;
import dev.pando.postgres.PostgresServer;
import dev.pando.postgres.SharedPostgres;
import dev.pando.tools.Command;
import dev.pando.tools.Jdbc;
import dev.pando.tools.Poll;
import dev.pando.tools.Tools;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A node in a JVM of its own is lost while a statement and code in one of its shards wait for a lock.
@Tag("thorough")
@Timeout(180)
final class BlockedFailoverIT {

    private static final int SHARDS = 16;

    /// The manual says "about", and the JVMs are cold.
    private static final Duration TOLERANCE = Duration.ofSeconds(2);

    record Tally(int id) implements Entity<Tally.Add, Integer> {
        /// Adds to the state and to a row, and answers with the id of the process.
        record Add(String row) implements Ask<Tally, Long> {}

        @Override
        public Integer init() {
            return 0;
        }

        @Override
        public Step<Integer> handle(Add add, Integer count) {
            String sql = "insert into tallies values ('" + add.row()
                    + "', 1) on conflict (id) do update set n = tallies.n + 1";
            if (id % 2 == 0) {
                effects().write(sql);
            } else {
                effects().write(connection -> Shop.run(connection, sql));
            }
            return Step.reply(add, ProcessHandle.current().pid(), count + 1);
        }
    }

    /// Serves until its input ends.
    static final class Holder {
        public static void main(String[] arguments) throws IOException {
            try (var pool = new HikariDataSource();
                    Pando pando = start(pool, arguments[0])) {
                Thread.startVirtualThread(() -> {
                    Poll.until(
                            "all writes wait",
                            () -> pando.runtime()
                                            .inspector()
                                            .problems(Problems.Type.FAILING)
                                            .size()
                                    >= 2);
                    System.out.println("blocked");
                });
                System.in.transferTo(OutputStream.nullOutputStream());
            }
        }

        private Holder() {}
    }

    private static Pando start(HikariDataSource pool, String url) {
        pool.setJdbcUrl(url);
        return Pando.builder(Tally.class)
                .shards(SHARDS)
                .callTimeout(Duration.ofMinutes(1))
                .start(pool);
    }

    @ParameterizedTest
    @CsvSource({"KILL, 2", "STOP, 8", "TERM, 8"})
    void theShardAnswersWithinTheDocumentedTimeAndEachWriteTakesEffectOnce(
            String signal, int seconds, @TempDir Path folder) throws Exception {
        Tools.need(PostgresServer.programs().isPresent(), PostgresServer.MISSING);
        String url = SharedPostgres.newDatabase() + "?user=" + PostgresServer.USER;
        Jdbc.Connector database = () -> DriverManager.getConnection(url);
        Jdbc.execute(database, "create table tallies (id text primary key, n int)");
        Path log = folder.resolve("holder.log");
        Process holder = Command.smallJvm(128).mainClass(Holder.class, url).start(log);
        try (var pool = new HikariDataSource();
                Pando pando = start(pool, url);
                Connection locker = database.connect()) {
            Tally neighbour = Poll.value(
                            () -> IntStream.range(0, SHARDS)
                                    .mapToObj(Tally::new)
                                    .filter(tally -> pando.call(tally, new Tally.Add("free")) == holder.pid())
                                    .findFirst(),
                            Optional::isPresent)
                    .orElseThrow();
            locker.setAutoCommit(false);
            Shop.run(locker, "insert into tallies values ('locked', 0)");
            List<CompletableFuture<Long>> blocked = IntStream.range(0, 2)
                    .mapToObj(parity -> pando.callAsync(inShardOf(neighbour, parity, pando), new Tally.Add("locked")))
                    .toList();
            Poll.until("both writes wait", () -> Files.readAllLines(log).contains("blocked"));

            Command.of("sh", "-c", "kill -" + signal + " " + holder.pid()).run().assertSuccess();
            long lost = System.nanoTime();
            Poll.untilEqual(
                    "the shard's process",
                    ProcessHandle.current().pid(),
                    () -> pando.call(neighbour, new Tally.Add("free")));
            assertThat(Duration.ofNanos(System.nanoTime() - lost)).isLessThan(TOLERANCE.plusSeconds(seconds));
            assertThat(blocked).noneMatch(CompletableFuture::isDone);

            locker.commit();
            if (signal.equals("STOP")) {
                Command.of("sh", "-c", "kill -CONT " + holder.pid()).run().assertSuccess();
            }
            blocked.forEach(CompletableFuture::join);
            holder.getOutputStream().close();
            assertThat(holder.waitFor(Duration.ofMinutes(1))).isTrue();
            assertThat(Jdbc.number(database, "select n from tallies where id = 'locked'"))
                    .isEqualTo(2);
            assertThat(Jdbc.number(database, "select sum(n) from tallies"))
                    .isEqualTo(pando.states(Tally.class)
                            .mapToLong(Map.Entry::getValue)
                            .sum());
        } finally {
            holder.destroyForcibly();
        }
    }

    private static Tally inShardOf(Tally neighbour, int parity, Pando pando) {
        return IntStream.iterate(SHARDS + parity, id -> id + 2)
                .mapToObj(Tally::new)
                .filter(tally ->
                        pando.runtime().shardOf(tally) == pando.runtime().shardOf(neighbour))
                .findFirst()
                .orElseThrow();
    }
}
