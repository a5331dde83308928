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
import java.nio.file.Files;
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
import java.util.stream.Stream;

/// Measures `pando serve`: how many donations it takes from [Wrk] beside a [PlainServer], and how soon it is ready.
public final class ServiceBench {

    private static final int CLUSTER_NODES = 3;
    private static final int DATABASE_CONNECTIONS = 200;
    private static final Duration TURN = Duration.ofSeconds(4);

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
    /// @param warmUp for how long donations are sent before they are counted; twice as long for a cluster
    /// @param time for how long they are counted, in turns of at least 4 seconds
    public record Load(int connections, Duration warmUp, Duration time) {}

    /// What to measure, and for how long.
    ///
    /// @param rounds how often each rate is measured, each time with new JVMs
    /// @param starts how often the start of each build is timed
    /// @param release a folder with the jars of another release
    public record Settings(Set<Part> parts, Load load, int rounds, int starts, Optional<Path> release) {}

    private record WarmPart(Part part, ScratchSchema schema, Servers servers, Optional<Double> firstMinute) {}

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
        List<Part> parts = Stream.of(Part.PLAIN, Part.ONE, Part.THREE, Part.TUNED)
                .filter(part -> settings.parts().contains(part) && (isPostgres || part != Part.PLAIN))
                .toList();
        List<Rate> rates = new ArrayList<>();
        for (int round = 0; round < settings.rounds(); round++) {
            rates.addAll(warmUpAndCompare(parts, new ArrayList<>()));
        }
        List<Start> starts = settings.parts().contains(Part.START) ? starts() : List.of();
        String name = isPostgres ? "PostgreSQL" : database.sqliteFile().isPresent() ? "SQLite" : "H2";
        return new ServiceReport(name, rates, starts, faults);
    }

    /// Warms up the parts one by one, and keeps them running until all have been measured.
    private List<Rate> warmUpAndCompare(List<Part> cold, List<WarmPart> warm)
            throws IOException, InterruptedException, SQLException {
        if (cold.isEmpty()) {
            return compare(warm);
        }
        Part part = cold.getFirst();
        Load load = settings.load();
        try (ScratchSchema schema = ScratchSchema.in(database);
                Servers servers = new Servers(schema.config(), Files.createTempDirectory(folder, "servers"))) {
            Installation build = cached.orElse(pando);
            switch (part) {
                case PLAIN -> servers.startPlain();
                case ONE, START -> servers.startPando(build, 1);
                case THREE -> servers.startPando(build, CLUSTER_NODES);
                case TUNED -> servers.startPando(build.forOneProcessor(), CLUSTER_NODES);
            }
            log.accept(ServiceReport.label(part) + ": warms up");
            Wrk wrk = servers.client();
            Duration warmUp = load.warmUp().multipliedBy(servers.handles().size() == 1 ? 1 : 2);
            Optional<Double> firstMinute =
                    WarmUp.run(warmUp, time -> wrk.run(load.connections(), time).perSecond());
            warm.add(new WarmPart(part, schema, servers, firstMinute));
            return warmUpAndCompare(cold.subList(1, cold.size()), warm);
        }
    }

    /// The parts take turns, so that a change in the machine's speed affects all of them.
    private List<Rate> compare(List<WarmPart> parts) throws IOException, SQLException {
        Duration time = settings.load().time();
        long turns = Math.max(1, time.dividedBy(TURN));
        List<Rate> rates = new ArrayList<>();
        for (long turn = 0; turn < turns; turn++) {
            for (WarmPart part : parts) {
                rates.add(rate(part, time.dividedBy(turns)));
            }
        }
        return rates;
    }

    private Rate rate(WarmPart warm, Duration time) throws IOException, SQLException {
        String label = ServiceReport.label(warm.part());
        List<ProcessHandle> jvms = warm.servers().handles();
        Optional<ProcessHandle> postgres = postgres();
        long rows = warm.schema().donations();
        ProcessorTime before = ProcessorTime.of(jvms, postgres);
        Wrk.Answers answers = warm.servers().client().run(settings.load().connections(), time);
        ProcessorTime each = ProcessorTime.of(jvms, postgres).since(before, (double) Math.max(1, answers.accepted()));
        check(label, answers, warm.schema().donations() - rows);
        var throughput = new Throughput(answers.perSecond(), warm.firstMinute(), each);
        log.accept(label + ": " + throughput.text());
        return new Rate(warm.part(), throughput, answers.medianMillis(), answers.p99Millis());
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
