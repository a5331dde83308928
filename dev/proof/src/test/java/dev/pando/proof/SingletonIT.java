package dev.pando.proof;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.cluster.Cluster;
import dev.pando.cluster.Singleton;
import dev.pando.core.Application;
import dev.pando.core.ChildSpec;
import dev.pando.core.Node;
import dev.pando.core.ProcessBody;
import dev.pando.core.Self;
import dev.pando.core.Strategy;
import dev.pando.core.Supervisable;
import dev.pando.core.Supervisor;
import dev.pando.core.Token;
import dev.pando.global.GlobalConfig;
import dev.pando.global.GlobalRegistry;
import dev.pando.postgres.PostgresServer;
import dev.pando.postgres.SharedPostgres;
import dev.pando.sql.DatabaseCluster;
import dev.pando.sql.SqlLeaseStore;
import dev.pando.sql.SqliteDatabase;
import dev.pando.tools.Command;
import dev.pando.tools.Poll;
import dev.pando.tools.Tools;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

/// A strict singleton on three JVMs, whose holders append to one file.
@Tag("thorough")
@Timeout(300)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no SIGTERM")
final class SingletonIT {

    private static final List<String> NAMES = List.of("alpha", "beta", "gamma");
    private static final int ROUNDS = 3;
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    /// A move that waits for the lease of 10 seconds takes at least 8. `SimulatedSingletonTest` has the exact time.
    private static final Duration MOVE_TIMEOUT = Duration.ofSeconds(4);

    @TempDir
    private Path folder;

    private final Map<String, Process> jvms = new TreeMap<>();

    /// Takes the form, the node's name, the folder and the URL of PostgreSQL.
    static final class Program {

        private Program() {}

        public static void main(String[] arguments) {
            Path folder = Path.of(arguments[2]);
            Node node = Node.start(arguments[1]);
            DataSource source =
                    arguments[3].isEmpty() ? SqliteDatabase.at(folder.resolve("db")) : postgres(arguments[3]);
            DatabaseCluster member = DatabaseCluster.of(node, source, "shop");
            Cluster cluster = member.cluster();
            ChildSpec job = ChildSpec.of("job", (ProcessBody) () -> {
                while (true) {
                    append(folder.resolve("acts"), Singleton.token() + " " + System.currentTimeMillis());
                    Self.sleep(Duration.ofMillis(20));
                }
            });
            List<Supervisable> children = new ArrayList<>(List.of(cluster, member));
            Singleton singleton;
            if (arguments[0].equals("voters")) {
                GlobalConfig voters =
                        GlobalConfig.voters(NAMES.toArray(String[]::new)).directory(folder);
                GlobalRegistry registry = GlobalRegistry.of(cluster, "names", voters);
                children.add(registry);
                singleton = registry.singleton(job);
            } else {
                singleton = Singleton.of(cluster, job, SqlLeaseStore.of(source));
            }
            children.add(singleton);
            node.spawn(() -> {
                while (cluster.nodes().size() < NAMES.size() - 1
                        || singleton.whereis().isEmpty()) {
                    Self.sleep(Duration.ofMillis(20));
                }
                append(folder.resolve("ready"), arguments[1]);
            });
            Supervisor tree = Supervisor.of(Strategy.REST_FOR_ONE, children.toArray(Supervisable[]::new));
            System.exit(Application.of(node, tree).run());
        }

        private static DataSource postgres(String url) {
            var source = new PGSimpleDataSource();
            source.setUrl(url);
            source.setUser(PostgresServer.USER);
            return source;
        }

        private static void append(Path file, String line) throws IOException {
            Files.writeString(file, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }
    }

    private record Act(Token token, long millis) {}

    @AfterEach
    void stop() throws InterruptedException {
        jvms.values().forEach(Process::destroyForcibly);
        for (Process jvm : jvms.values()) {
            jvm.waitFor();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"postgres", "sqlite", "voters"})
    void movesBeforeItsLeaseEndsAfterSigtermFailsOverAfterSigkillAndNeverOverlaps(String form) throws Exception {
        String url = url(form);
        for (String name : NAMES) {
            start(form, name, url);
        }
        List<Duration> moves = new ArrayList<>();
        for (int round = 0; round <= ROUNDS; round++) {
            int starts = NAMES.size() + round;
            await(() -> lines("ready").size() == starts && !acts().isEmpty());
            Token token = acts().getLast().token();
            Process holder = Objects.requireNonNull(jvms.get(token.node().name()));

            long signalled = System.currentTimeMillis();
            if (round < ROUNDS) {
                holder.destroy();
            } else {
                holder.destroyForcibly();
            }
            await(() -> !acts().getLast().token().equals(token));

            Act next = acts().stream()
                    .filter(act -> act.token().compareTo(token) > 0)
                    .findFirst()
                    .orElseThrow();
            moves.add(Duration.ofMillis(next.millis() - signalled));
            assertThat(holder.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
            if (round < ROUNDS) {
                start(form, token.node().name(), url);
            }
        }

        System.out.println(form + ": moved after SIGTERM in " + moves.subList(0, ROUNDS) + ", after SIGKILL in "
                + moves.getLast());
        assertThat(moves.subList(0, ROUNDS)).allSatisfy(move -> assertThat(move).isLessThan(MOVE_TIMEOUT));
        assertThat(acts().stream().map(Act::token).toList()).isSorted();
    }

    private static String url(String form) throws SQLException {
        if (!form.equals("postgres")) {
            return "";
        }
        Tools.need(PostgresServer.programs().isPresent(), PostgresServer.MISSING);
        return SharedPostgres.newDatabase();
    }

    private void start(String form, String name, String url) throws IOException {
        Process jvm = Command.sqliteJvm()
                .mainClass(Program.class, form, name, folder, url)
                .mergeErrors()
                .output(Redirect.appendTo(folder.resolve("log").toFile()))
                .start();
        jvms.put(name, jvm);
    }

    private List<Act> acts() {
        return lines("acts").stream()
                .map(line -> line.split(" ", 2))
                .map(fields -> new Act(Token.of(fields[0]), Long.parseLong(fields[1])))
                .toList();
    }

    private List<String> lines(String file) {
        try {
            return Files.exists(folder.resolve(file)) ? Files.readAllLines(folder.resolve(file)) : List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void await(BooleanSupplier condition) {
        Poll.until(() -> String.join("\n", lines("log")), TIMEOUT, condition::getAsBoolean);
    }
}
