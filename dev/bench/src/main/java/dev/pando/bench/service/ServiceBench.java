package dev.pando.bench.service;

import dev.pando.bench.child.TemporaryPostgres;
import dev.pando.bench.measure.ProcessorTime;
import dev.pando.bench.measure.Throughput;
import dev.pando.bench.measure.WarmUp;
import dev.pando.bench.service.ServiceReport.Rate;
import dev.pando.bench.service.ServiceReport.Start;
import dev.pando.donations.LedgerConfig;
import dev.pando.postgres.PostgresServer;
import dev.pando.testkit.TemporaryFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// Measures `pando serve`: how many donations it takes from [Wrk] beside a [PlainServer], and how soon it is ready.
public final class ServiceBench {

    private static final int CLUSTER_NODES = 3;
    private static final int DATABASE_CONNECTIONS = 100;

    private final LedgerConfig database;
    private final Settings settings;
    private final Path folder;
    private final Consumer<String> log;
    private final Installation pando;
    private final Optional<Installation> cached;
    private final List<String> faults = new ArrayList<>();

    /// What can be measured. All but [#START] are rates.
    public enum Part {
        /// The plain server. It is left out unless the database is PostgreSQL.
        PLAIN,
        /// One node without a cluster.
        ONE,
        /// A cluster of three nodes.
        THREE,
        /// The same, with the manual's JVM options for one processor.
        TUNED,
        /// The time until one node is ready.
        START
    }

    /// The builds whose start is timed.
    public enum Build {
        /// This build with the ahead-of-time cache, as the launcher and the image run it.
        CACHED,
        /// This build before it has a cache.
        UNCACHED,
        /// The jars of [Settings#release].
        RELEASE
    }

    /// The load of one rate.
    ///
    /// @param warmUp for how long donations are sent before they are counted
    /// @param time for how long they are counted
    public record Load(int connections, Duration warmUp, Duration time) {}

    /// What to measure, and for how long.
    ///
    /// @param rounds how often each rate is measured, each time with new JVMs
    /// @param starts how often the start of each build is timed
    /// @param release a folder with the jars of another release
    public record Settings(Set<Part> parts, Load load, int rounds, int starts, Optional<Path> release) {}

    private ServiceBench(LedgerConfig database, Settings settings, Path folder, Consumer<String> log)
            throws IOException, InterruptedException {
        this.database = database;
        this.settings = settings;
        this.folder = folder;
        this.log = log;
        this.pando = Installation.current();
        log.accept(pando.hasOnlyJars() ? "creates the ahead-of-time cache" : "runs without an ahead-of-time cache");
        this.cached =
                pando.hasOnlyJars() ? Optional.of(pando.withCache(folder.resolve("pando.aot"))) : Optional.empty();
    }

    /// Runs the measurements one after the other.
    ///
    /// @param database its existing tables and rows stay
    /// @param log receives progress messages
    /// @throws IllegalStateException if a server does not start
    public static ServiceReport run(LedgerConfig database, Settings settings, Consumer<String> log)
            throws IOException, InterruptedException, SQLException {
        try (TemporaryFolder folder = TemporaryFolder.create("bench")) {
            return new ServiceBench(database, settings, folder.path(), log).measure();
        }
    }

    /// Runs the measurements on a PostgreSQL server that ends with them.
    public static ServiceReport run(Settings settings, Consumer<String> log) throws Exception {
        return TemporaryPostgres.use(
                DATABASE_CONNECTIONS, url -> run(LedgerConfig.of(url, PostgresServer.USER, ""), settings, log));
    }

    private ServiceReport measure() throws IOException, InterruptedException, SQLException {
        boolean isPostgres = ScratchSchema.isPostgres(database);
        List<Rate> rates = new ArrayList<>();
        for (int round = 0; round < settings.rounds(); round++) {
            for (Part part : List.of(Part.PLAIN, Part.ONE, Part.THREE, Part.TUNED)) {
                if (settings.parts().contains(part) && (isPostgres || part != Part.PLAIN)) {
                    rates.add(rate(part));
                }
            }
        }
        List<Start> starts = settings.parts().contains(Part.START) ? starts() : List.of();
        String name = isPostgres ? "PostgreSQL" : database.sqliteFile().isPresent() ? "SQLite" : "H2";
        return new ServiceReport(name, rates, starts, faults);
    }

    private Rate rate(Part part) throws IOException, InterruptedException, SQLException {
        Load load = settings.load();
        try (ScratchSchema schema = ScratchSchema.in(database);
                Servers servers = new Servers(schema.config(), folder)) {
            if (part == Part.PLAIN) {
                servers.startPlain();
            } else {
                Installation build = cached.orElse(pando);
                servers.startPando(
                        part == Part.TUNED ? build.forOneProcessor() : build, part == Part.ONE ? 1 : CLUSTER_NODES);
            }
            Wrk wrk = servers.client();
            Optional<ProcessHandle> postgres = postgres();
            Optional<Double> firstMinute = WarmUp.run(
                    load.warmUp(), time -> wrk.run(load.connections(), time).perSecond());
            long rows = schema.donations();
            ProcessorTime before = ProcessorTime.of(servers.handles(), postgres);
            Wrk.Answers answers = wrk.run(load.connections(), load.time());
            ProcessorTime each =
                    ProcessorTime.of(servers.handles(), postgres).since(before, Math.max(1, answers.accepted()));
            check(ServiceReport.label(part), answers, schema.donations() - rows);
            var throughput = new Throughput(answers.perSecond(), firstMinute, each);
            log.accept(ServiceReport.label(part) + ": " + throughput.text());
            return new Rate(part, throughput, answers.medianMillis(), answers.p99Millis());
        }
    }

    private Optional<ProcessHandle> postgres() throws SQLException {
        if (!ScratchSchema.isPostgres(database)) {
            return Optional.empty();
        }
        try (Connection connection =
                DriverManager.getConnection(database.url(), database.user(), database.password())) {
            return ProcessorTime.postgres(connection);
        }
    }

    /// `wrk` does not wait for the requests in flight when its time is up, neither in the warm-up nor afterwards.
    private void check(String server, Wrk.Answers answers, long recorded) {
        long unknown = 2L * settings.load().connections() + answers.unanswered();
        if (recorded < answers.accepted() || recorded > answers.accepted() + unknown) {
            faults.add("%s: %s donations were confirmed, and %s are in the ledger"
                    .formatted(server, answers.accepted(), recorded));
        }
        if (answers.refused() > 0) {
            faults.add(server + ": " + answers.refused() + " donations were refused, one with " + answers.refusal());
        }
        if (answers.accepted() == 0) {
            faults.add(server + ": nothing was recorded");
        }
    }

    /// The builds take turns, so that a change in the machine's load affects all of them.
    private List<Start> starts() throws IOException, InterruptedException, SQLException {
        try (ScratchSchema own = ScratchSchema.in(database);
                ScratchSchema released = ScratchSchema.in(database)) {
            // The first start on a schema creates the tables, and does not count.
            Map<Build, Installation> builds = new EnumMap<>(Map.of(Build.UNCACHED, pando));
            var _ = secondsUntilReady(pando, own);
            if (settings.release().isPresent()) {
                Installation release = pando.withRelease(settings.release().get());
                builds.put(Build.RELEASE, release);
                var _ = secondsUntilReady(release, released);
            }
            cached.ifPresent(build -> builds.put(Build.CACHED, build));
            List<Start> starts = new ArrayList<>();
            for (int round = 0; round < settings.starts(); round++) {
                for (Map.Entry<Build, Installation> build : builds.entrySet()) {
                    ScratchSchema schema = build.getKey() == Build.RELEASE ? released : own;
                    starts.add(new Start(build.getKey(), secondsUntilReady(build.getValue(), schema)));
                }
            }
            return starts;
        }
    }

    private double secondsUntilReady(Installation build, ScratchSchema schema)
            throws IOException, InterruptedException {
        try (Servers servers = new Servers(schema.config(), folder)) {
            long begin = System.nanoTime();
            servers.startPando(build, 1);
            return (System.nanoTime() - begin) / 1e9;
        }
    }
}
