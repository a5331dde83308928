package dev.pando.spring;

import static dev.pando.spring.Instance.send;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.postgres.PostgresServer;
import dev.pando.shop.Shop;
import dev.pando.testkit.FreePorts;
import dev.pando.tools.Command;
import dev.pando.tools.Poll;
import dev.pando.tools.Tools;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/// Instances in JVMs of their own, on PostgreSQL.
@Tag("thorough")
final class ProcessesIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    private final List<Process> processes = new ArrayList<>();
    private PostgresServer database;

    private record Jvm(Process process, int port, Path log) {
        HttpRequest.Builder request(String path) {
            return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                    .timeout(Duration.ofSeconds(60));
        }

        void awaitReadiness(int status) {
            Poll.until("readiness is " + status + "; see " + log, TIMEOUT, () -> {
                try {
                    return send(request("/actuator/health/readiness")).statusCode() == status;
                } catch (IOException _) {
                    return false;
                }
            });
        }
    }

    @BeforeAll
    static void needPostgres() {
        Tools.need(PostgresServer.programs().isPresent(), PostgresServer.MISSING);
    }

    @BeforeEach
    void startDatabase() throws IOException, InterruptedException {
        database = PostgresServer.create(
                PostgresServer.programs().orElseThrow(),
                Files.createDirectory(folder.resolve("postgres")),
                FreePorts.take(1).getFirst());
        database.start();
    }

    @AfterEach
    void stop() throws IOException {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
        database.close();
    }

    @Test
    void schedulesAndEntitiesOutliveAKillAndASigterm() throws Exception {
        Jvm killed = start();
        Jvm stopped = start();
        Jvm last = start();
        List.of(killed, stopped, last).forEach(jvm -> jvm.awaitReadiness(200));
        assertThat(send(killed.request("/add/ada/1")).body()).isEqualTo("1");
        awaitMoreReports();

        killed.process().destroyForcibly().waitFor();
        assertThat(send(stopped.request("/add/ada/1")).body()).isEqualTo("2");
        awaitMoreReports();

        try (EventClient tab = EventClient.open(stopped.request("/watch/ada/tab"))) {
            stopped.process().destroy();
            tab.awaitEnd();
        }
        assertThat(stopped.process().waitFor(25, SECONDS)).isTrue();
        assertThat(send(last.request("/add/ada/1")).body()).isEqualTo("3");
        awaitMoreReports();

        assertThat(reports()).doesNotHaveDuplicates();
        assertThat(Files.readString(stopped.log())).doesNotContain("Graceful shutdown aborted");
    }

    @Test
    void readinessFollowsTheDatabaseAndTheJvmExitsIfTheTreeGivesUp() throws Exception {
        Jvm shop = start();
        shop.awaitReadiness(200);

        database.kill();
        shop.awaitReadiness(503);
        assertThat(send(shop.request("/actuator/health/liveness")).statusCode()).isEqualTo(200);
        database.start();
        shop.awaitReadiness(200);
        awaitMoreReports();

        send(shop.request("/blow"));
        assertThat(shop.process().waitFor(60, SECONDS)).isTrue();
        assertThat(shop.process().exitValue()).isEqualTo(1);
        assertThat(reports()).doesNotHaveDuplicates();
    }

    private void awaitMoreReports() {
        int before = reports().size();
        Poll.until("two more reports", TIMEOUT, () -> reports().size() >= before + 2);
    }

    private List<Long> reports() {
        return JdbcClient.create(
                        new DriverManagerDataSource(database.url(PostgresServer.USER), PostgresServer.USER, ""))
                .sql("select due from report")
                .query((row, _) -> row.getLong(1))
                .list();
    }

    private Jvm start() throws IOException {
        int port = FreePorts.take(1).getFirst();
        Path log = folder.resolve(port + ".log");
        Process process = Command.smallJvm(256)
                .mainClass(
                        Shop.class,
                        "--server.port=" + port,
                        "--spring.datasource.url=" + database.url(PostgresServer.USER),
                        "--spring.datasource.username=" + PostgresServer.USER,
                        "--logging.level.root=info",
                        "--pando.exit-on-failure=true",
                        "--shop.report=500ms")
                .start(log);
        processes.add(process);
        return new Jvm(process, port, log);
    }
}
