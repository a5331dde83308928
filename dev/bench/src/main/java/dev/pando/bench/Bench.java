package dev.pando.bench;

import dev.pando.bench.beam.Beam;
import dev.pando.bench.child.MeasuredProcess;
import dev.pando.bench.child.NodePorts;
import dev.pando.bench.child.PortPair;
import dev.pando.bench.child.Side;
import dev.pando.bench.measure.Effort;
import dev.pando.bench.measure.Findings;
import dev.pando.bench.measure.Job;
import dev.pando.bench.measure.Sample;
import dev.pando.bench.measure.Suite;
import dev.pando.bench.measure.Unit;
import dev.pando.bench.measure.Work;
import dev.pando.testkit.TemporaryFolder;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// Pando beside its peers, on one node or on several. Each work is measured in a virtual machine of its own for each
/// contender, or in a group of them, one after the other, and all of it again in the next round, so that a noisy minute
/// of the computer spoils one round of all.
public final class Bench {

    /// For a peer with names: some need minutes for what others do in a second.
    private static final Duration NAMES_LIMIT = Duration.ofMinutes(4);

    /// A node is killed and started again.
    private static final Duration RUN = Duration.ofSeconds(10);

    private final Settings settings;
    private final Optional<Beam> beam;
    private final Consumer<String> progress;
    private final Map<Column, String> about = new EnumMap<>(Column.class);
    private final RoundSamples samples = new RoundSamples();
    private final List<String> leftOut = new ArrayList<>();

    private Bench(Settings settings, Optional<Beam> beam, Consumer<String> progress) {
        this.settings = settings;
        this.beam = beam;
        this.progress = progress;
    }

    /// Takes minutes; says on the way what it is at.
    ///
    /// @throws IllegalStateException when Pando fails, or the outcome of its work is wrong; where a peer does, its
    /// figures of that round are left out
    public static Report run(Settings settings, Consumer<String> progress) throws IOException, InterruptedException {
        warnOfLoad(progress);
        Optional<Beam> beam = Beam.compile();
        if (beam.isEmpty()) {
            progress.accept("no erlc on the PATH: the BEAM is left out");
        }
        return new Bench(settings, beam, progress).run();
    }

    private static void warnOfLoad(Consumer<String> progress) {
        OperatingSystemMXBean system = ManagementFactory.getOperatingSystemMXBean();
        double load = system.getSystemLoadAverage();
        if (load > system.getAvailableProcessors() / 2.0) {
            progress.accept(String.format(
                    Locale.ROOT,
                    "the load average is %.1f on %d processors: other work will show in the figures",
                    load,
                    system.getAvailableProcessors()));
        }
    }

    private Report run() throws IOException {
        for (int round = 1; round <= settings.rounds(); round++) {
            for (Work work : settings.works()) {
                for (Contender contender : Contender.at(work)) {
                    if (contender != Contender.BEAM || beam.isPresent()) {
                        measure(round, contender, job(work, contender));
                    }
                }
            }
        }
        return new Report(
                Runtime.getRuntime().availableProcessors(),
                settings.nodes(),
                settings.rounds(),
                about,
                samples.lines(),
                leftOut);
    }

    /// The compilers of three nodes take more than a minute for what a start passes through.
    private static boolean isStart(Work work) {
        return work == Work.START1 || work == Work.START64;
    }

    private Job job(Work work, Contender contender) {
        Effort effort = settings.effort();
        return switch (work.suite()) {
            case LOCAL -> new Job(work, effort);
            // One caller makes few calls, so the JVM compiles their code later.
            case CLUSTER, REGISTRY -> new Job(work, effort.forSeveral(work == Work.RPC1 ? 6 : 3));
            // A start, a loss and a vote pass through more code than anything else here, which the BEAM has compiled.
            case GLOBAL, FAILOVER ->
                new Job(work, contender == Contender.BEAM ? effort : effort.forSeveral(isStart(work) ? 20 : 10));
        };
    }

    private void measure(int round, Contender contender, Job job) throws IOException {
        Work work = job.work();
        String what = "round %d of %d, %s, %s".formatted(round, settings.rounds(), work.id(), contender.title());
        Findings findings;
        try {
            findings = switch (work.suite()) {
                case LOCAL -> MeasuredProcess.run(command(contender, job));
                case CLUSTER -> onTwoNodes(contender, job);
                case REGISTRY -> onPlaces(contender, job, settings.nodes());
                // The node that measures starts the last one, since it kills it.
                case FAILOVER -> onPlaces(contender, job, settings.nodes() - 1);
                case GLOBAL ->
                    contender == Contender.PANDO ? onVoters(job) : onPlaces(contender, job, settings.nodes());
            };
        } catch (IllegalArgumentException | IllegalStateException e) {
            String failure = what + ": " + e.getMessage();
            if (contender.column() == Column.PANDO) {
                throw new IllegalStateException(failure, e);
            }
            leftOut.add(failure);
            progress.accept(failure + "; left out");
            return;
        }
        about.put(contender.column(), findings.about());
        for (Sample sample : findings.samples()) {
            samples.add(contender, sample);
            Unit unit = sample.row().unit();
            progress.accept(String.format(
                    Locale.ROOT, "%s: %s %,.1f %s", what, sample.row().title().strip(), sample.value(), unit.symbol()));
            if (sample.isWrong() && contender == Contender.PANDO) {
                throw new IllegalStateException(
                        what + ": " + sample.row().title().strip());
            }
        }
    }

    private List<String> command(Contender contender, Job job) {
        return contender == Contender.BEAM
                ? beam.orElseThrow().command(job, settings.parallelism())
                : LocalJvm.command(contender, job, settings.parallelism());
    }

    private Findings onTwoNodes(Contender contender, Job job) throws IOException {
        PortPair ports = PortPair.free();
        return MeasuredProcess.run(command(contender, Side.FAR, ports, job), command(contender, Side.NEAR, ports, job));
    }

    private Findings onPlaces(Contender contender, Job job, int nodes) throws IOException {
        NodePorts ports = NodePorts.free(nodes);
        List<List<String>> far = IntStream.range(1, ports.nodes())
                .mapToObj(index -> command(contender, index, ports, job))
                .toList();
        return MeasuredProcess.run(far, command(contender, NodePorts.NEAR, ports, job), limit(contender, job));
    }

    private Findings onVoters(Job job) throws IOException {
        try (TemporaryFolder logs = TemporaryFolder.create("bench")) {
            return MeasuredProcess.run(VoterJvm.command(
                    NodePorts.NEAR, NodePorts.free(settings.nodes()), logs.path(), job, settings.parallelism()));
        }
    }

    private static Duration limit(Contender contender, Job job) {
        if (job.work() == Work.KILLS) {
            return MeasuredProcess.LIMIT.plus(RUN.multipliedBy(job.effort().runs()));
        }
        return contender == Contender.PANDO || job.work().suite() == Suite.FAILOVER
                ? MeasuredProcess.LIMIT
                : NAMES_LIMIT;
    }

    private List<String> command(Contender contender, int index, NodePorts ports, Job job) {
        return contender == Contender.BEAM
                ? beam.orElseThrow().command(index, ports, job, settings.parallelism())
                : MultiNodeJvm.command(contender, index, ports, job, settings.parallelism());
    }

    private List<String> command(Contender contender, Side side, PortPair ports, Job job) {
        return contender == Contender.BEAM
                ? beam.orElseThrow().command(side, ports, job, settings.parallelism())
                : ClusterJvm.command(contender, side, ports, job, settings.parallelism());
    }
}
