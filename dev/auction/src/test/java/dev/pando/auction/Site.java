package dev.pando.auction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.nginx.Nginx;
import dev.pando.postgres.PostgresServer;
import dev.pando.postgres.SharedPostgres;
import dev.pando.testkit.FreePorts;
import dev.pando.tools.Command;
import dev.pando.tools.Poll;
import dev.pando.tools.Tools;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Three instances of the example's jar on one PostgreSQL database, behind the nginx configuration of its README.
/// Logs stay in `target/logs`.
final class Site implements AutoCloseable {

    static final int INSTANCES = 3;

    static final Path PROJECT = Path.of("../../target/auction/example");

    private static final Path JAR = PROJECT.resolve("target/auction.jar");
    private static final Path README = Path.of("../../examples/auction/README.md");
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final List<Integer> ports = FreePorts.take(INSTANCES + 1);
    private final Map<Integer, Process> processes = new HashMap<>();
    private final HttpClient probe = HttpClient.newHttpClient();
    private final Path folder;
    private final String database;
    private final Nginx nginx;

    /// Starts the database and the proxy, but no instance.
    Site(String name) throws IOException, InterruptedException, SQLException {
        assertThat(JAR).as("the jar that .ci/auction builds").exists();
        Tools.need(PostgresServer.programs().isPresent(), PostgresServer.MISSING);
        folder = Files.createTempDirectory(Files.createDirectories(Path.of("target/logs")), name + "-")
                .toAbsolutePath();
        database = SharedPostgres.newDatabase();
        nginx = Nginx.start(folder, nginxServers(), ports.getLast());
    }

    private String nginxServers() throws IOException {
        Matcher block = Pattern.compile("```nginx\n(.*?)```", Pattern.DOTALL).matcher(Files.readString(README));
        assertThat(block.find()).as("%s has an nginx block", README).isTrue();
        String servers = block.group(1).replace("listen 8000", "listen 127.0.0.1:" + ports.getLast());
        for (int i = 0; i < INSTANCES; i++) {
            servers = servers.replace(":" + (8081 + i) + " ", ":" + ports.get(i) + " ");
        }
        return servers;
    }

    URI instance(int instance) {
        return URI.create("http://127.0.0.1:" + ports.get(instance) + "/");
    }

    URI proxy() {
        return instance(INSTANCES);
    }

    /// Starts instances at the same time, and waits until they are ready.
    void start(int... instances) throws IOException, InterruptedException {
        start(List.of("-jar", JAR), instances);
    }

    /// @param program the JVM's arguments up to the jar
    void start(List<Object> program, int... instances) throws IOException, InterruptedException {
        for (int instance : instances) {
            var command = Command.smallJvm(256)
                    .with(program, "--server.address=127.0.0.1", "--server.port=" + ports.get(instance))
                    .with(
                            "--spring.datasource.url=" + database + "?user=" + PostgresServer.USER,
                            "--auction.report-cron=*/2 * * * * *");
            command.mergeErrors().output(Redirect.appendTo(log(instance).toFile()));
            processes.put(instance, command.start());
        }
        for (int instance : instances) {
            await("instance " + instance + " is ready", () -> isReady(instance));
        }
    }

    private boolean isReady(int instance) {
        assertThat(process(instance).isAlive()).as("see %s", log(instance)).isTrue();
        var request = HttpRequest.newBuilder(instance(instance).resolve("actuator/health/readiness"))
                .timeout(TIMEOUT)
                .build();
        try {
            return probe.send(request, BodyHandlers.discarding()).statusCode() == 200;
        } catch (IOException _) {
            return false;
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /// Sends SIGTERM, and waits for the graceful shutdown.
    void stop(int instance) throws InterruptedException {
        process(instance).destroy();
        await("instance " + instance + " has ended", () -> !process(instance).isAlive());
    }

    void kill(int instance) throws InterruptedException {
        process(instance).destroyForcibly().waitFor();
    }

    /// The lines with a text that any instance has logged since the site was created.
    List<String> logged(String text) {
        List<String> lines = new ArrayList<>();
        try {
            for (int instance : processes.keySet()) {
                lines.addAll(Files.readAllLines(log(instance)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return lines.stream().filter(line -> line.contains(text)).toList();
    }

    static void await(String what, BooleanSupplier condition) {
        Poll.until(what, TIMEOUT, condition::getAsBoolean);
    }

    private Process process(int instance) {
        return Objects.requireNonNull(processes.get(instance));
    }

    private Path log(int instance) {
        return folder.resolve("instance-" + instance + ".log");
    }

    @Override
    public void close() {
        processes.values().forEach(process -> process.destroyForcibly().onExit().join());
        nginx.close();
        probe.shutdownNow();
    }
}
