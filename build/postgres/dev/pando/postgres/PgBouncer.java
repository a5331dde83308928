package dev.pando.postgres;

import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// PgBouncer in transaction mode, in front of all databases of one server. It gives consecutive transactions
/// different server connections, so code that relies on a session fails soon.
public final class PgBouncer implements AutoCloseable {

    /// The message for a machine without the program.
    public static final String MISSING = "pgbouncer is missing (Debian: apt-get install pgbouncer)";

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int POLL_MILLIS = 20;

    private final Process process;
    private final String address;

    private PgBouncer(Process process, String address) {
        this.process = process;
        this.address = address;
    }

    /// Finds the program: on the `PATH`, or else where Debian's package has it.
    public static Optional<Path> program() {
        Stream<String> path =
                Arrays.stream(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1));
        return Stream.concat(path, Stream.of("/usr/sbin"))
                .map(folder -> Path.of(folder, "pgbouncer"))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /// Starts PgBouncer on a free port, and waits until it listens. Every client becomes [PostgresServer#USER].
    ///
    /// @param folder for its configuration and its log
    /// @param serverUrl the JDBC URL of any database of the server
    public static PgBouncer start(Path folder, String serverUrl) throws IOException, InterruptedException {
        return start(folder, serverUrl, PostgresServer.freePort());
    }

    /// As [#start(Path, String)], on a given port.
    public static PgBouncer start(Path folder, String serverUrl, int port) throws IOException, InterruptedException {
        return start(PostgresServer.Place.LOOPBACK, folder, serverUrl, port);
    }

    /// As [#start(Path, String, int)], in another network.
    public static PgBouncer start(PostgresServer.Place place, Path folder, String serverUrl, int port)
            throws IOException, InterruptedException {
        URI server = URI.create(serverUrl.substring("jdbc:".length()));
        Path configuration = Files.writeString(folder.resolve("pgbouncer.ini"), """
            [databases]
            * = host=%s port=%s user=%s

            [pgbouncer]
            listen_addr = %s
            listen_port = %s
            unix_socket_dir =
            auth_type = any
            pool_mode = transaction
            server_round_robin = 1
            server_login_retry = 1
            max_client_conn = 500
            ignore_startup_parameters = extra_float_digits
            """.formatted(
                        server.getHost(), server.getPort(), PostgresServer.USER, place.address(), port));
        Path program = program().orElseThrow(() -> new IllegalStateException(MISSING));
        Path log = folder.resolve("pgbouncer.log");
        int logged = Files.exists(log) ? Files.readString(log).length() : 0;
        List<String> command = new ArrayList<>(place.wrapper());
        command.addAll(PostgresServer.unprivileged(List.of(program.toString(), configuration.toString())));
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(Redirect.appendTo(log.toFile()))
                .start();
        var bouncer = new PgBouncer(process, place.address() + ":" + port);
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        // This process may not reach that network.
        while (Files.readString(log).indexOf("listening on", logged) < 0) {
            if (!process.isAlive() || System.nanoTime() - deadline > 0) {
                bouncer.close();
                throw new IllegalStateException("PgBouncer does not start:\n" + Files.readString(log));
            }
            Thread.sleep(POLL_MILLIS);
        }
        return bouncer;
    }

    /// The URL that reaches the same database through PgBouncer.
    public String url(String serverUrl) {
        return serverUrl.replaceFirst("//[^/]*", "//" + address);
    }

    /// Kills PgBouncer, which closes all its connections.
    @Override
    public void close() {
        process.destroyForcibly()
                .onExit()
                .orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .join();
    }
}
