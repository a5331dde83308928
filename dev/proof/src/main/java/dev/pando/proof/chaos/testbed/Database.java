package dev.pando.proof.chaos.testbed;

import dev.pando.postgres.PgBouncer;
import dev.pando.postgres.PostgresServer;
import dev.pando.testkit.TemporaryFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// PostgreSQL with an optional synchronous standby, and optionally PgBouncer in front of the primary.
///
/// Primary and standby swap two ports at each promotion. A direct client lists both addresses, and the driver picks
/// the primary. PgBouncer is restarted with the new primary's address, as a failover script does it.
public final class Database implements AutoCloseable {

    public static final int PORTS = 3;

    private final PostgresServer.Place place;
    private final TemporaryFolder folder;
    private final List<Integer> serverPorts;
    private final OptionalInt bouncerPort;

    /// By the index of their port.
    private final Map<Integer, PostgresServer> servers = new ConcurrentHashMap<>();

    private volatile @Nullable PgBouncer bouncer;
    private int primary;

    /// @param ports [#PORTS] free ones
    public Database(
            PostgresServer.Place place,
            TemporaryFolder folder,
            List<Integer> ports,
            boolean standby,
            boolean pgBouncer) {
        this.place = place;
        this.folder = folder;
        this.serverPorts = ports.subList(0, standby ? 2 : 1);
        this.bouncerPort = pgBouncer ? OptionalInt.of(ports.getLast()) : OptionalInt.empty();
    }

    /// Starts the database, and PgBouncer if it was asked for.
    ///
    /// @param programs the folder with PostgreSQL's programs
    public void start(Path programs) throws IOException, InterruptedException {
        List<String> settings = new ArrayList<>();
        if (serverPorts.size() > 1) {
            // Without a synchronous standby a promotion loses confirmed commits, whatever a client does.
            settings.addAll(List.of("synchronous_standby_names=*", "wal_keep_size=256MB"));
        }
        servers.put(
                primary,
                PostgresServer.create(
                        place,
                        programs,
                        emptyFolder(primary),
                        serverPorts.get(primary),
                        settings.toArray(String[]::new)));
        startPrimary();
        if (serverPorts.size() > 1) {
            startStandby();
        }
        startPgBouncer();
    }

    private Path emptyFolder(int index) throws IOException {
        String name = "postgres" + index;
        if (Files.exists(folder.path().resolve(name))) {
            folder.remove(name);
        }
        return Files.createDirectory(folder.path().resolve(name));
    }

    private PostgresServer primary() {
        return Objects.requireNonNull(servers.get(primary));
    }

    public void killPrimary() throws InterruptedException {
        primary().kill();
    }

    public void startPrimary() throws IOException, InterruptedException {
        primary().start();
    }

    /// Ends the primary without a checkpoint. It never starts again.
    public void losePrimary() throws IOException {
        primary().close();
    }

    /// Promotes the standby, and gives it a new standby on the port of the lost primary. Commits wait for that one.
    public void promoteStandby() throws IOException, InterruptedException {
        primary = 1 - primary;
        primary().promote();
        killPgBouncer();
        startPgBouncer();
        startStandby();
    }

    private void startStandby() throws IOException, InterruptedException {
        int index = 1 - primary;
        PostgresServer standby = primary().createStandby(emptyFolder(index), serverPorts.get(index));
        servers.put(index, standby);
        standby.start();
    }

    public void killPgBouncer() {
        PgBouncer running = bouncer;
        if (running != null) {
            running.close();
        }
    }

    public void startPgBouncer() throws IOException, InterruptedException {
        if (bouncerPort.isPresent()) {
            bouncer = PgBouncer.start(place, folder.path(), primary().url(PostgresServer.USER), bouncerPort.getAsInt());
        }
    }

    /// A URL without a socket timeout, since the store has to set its own.
    ///
    /// @param client its name in `pg_stat_activity`
    /// @param pooled whether to go through PgBouncer, if there is one
    public String url(String client, boolean pooled) {
        String hosts = (pooled && bouncerPort.isPresent() ? List.of(bouncerPort.getAsInt()) : serverPorts)
                .stream().map(port -> place.address() + ":" + port).collect(Collectors.joining(","));
        return "jdbc:postgresql://" + hosts + "/" + PostgresServer.USER + "?user=" + PostgresServer.USER
                + "&targetServerType=primary&connectTimeout=2&ApplicationName=" + client;
    }

    /// See [PostgresServer#query].
    public List<String> query(String sql) throws IOException, InterruptedException {
        return primary().query(sql);
    }

    /// Whether a client has written rows in a transaction that now waits for the client.
    public boolean holdsRows(String client) {
        try (Connection connection = DriverManager.getConnection(url("chaos", false) + "&socketTimeout=10");
                PreparedStatement query = connection.prepareStatement("""
                    select 1 from pg_stat_activity
                    where application_name = ? and state = 'idle in transaction' and backend_xid is not null
                    """)) {
            query.setString(1, client);
            try (ResultSet rows = query.executeQuery()) {
                return rows.next();
            }
        } catch (SQLException e) {
            throw new IllegalStateException("PostgreSQL does not list its transactions", e);
        }
    }

    @Override
    public void close() throws IOException {
        killPgBouncer();
        for (PostgresServer server : servers.values()) {
            server.close();
        }
    }
}
