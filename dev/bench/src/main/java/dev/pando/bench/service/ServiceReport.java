package dev.pando.bench.service;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.pando.bench.measure.Statistics;
import dev.pando.bench.measure.Throughput;
import dev.pando.bench.service.ServiceBench.Build;
import dev.pando.bench.service.ServiceBench.Part;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/// The result of a run.
///
/// @param database the kind of the ledger's database
/// @param rates one for each server and turn
/// @param starts one for each timed start
/// @param faults empty if each confirmed donation is in the ledger, and none was refused
public record ServiceReport(String database, List<Rate> rates, List<Start> starts, List<String> faults) {

    /// The throughput of one server in one turn.
    ///
    /// @param throughput of donations that were recorded and confirmed
    public record Rate(Part server, Throughput throughput, double medianMillis, double p99Millis) {

        @JsonProperty
        public double perSecond() {
            return throughput.perSecond();
        }

        /// The processor time of the server's JVMs for one donation, with their compilers.
        @JsonProperty
        public double processorMicros() {
            return throughput.each().jvms() + throughput.each().compilers();
        }
    }

    /// The time from the start of a JVM until `/ready` answers 200.
    public record Start(Build build, double seconds) {}

    public ServiceReport {
        rates = List.copyOf(rates);
        starts = List.copyOf(starts);
        faults = List.copyOf(faults);
    }

    /// Throws an [IllegalStateException] if there are faults, which make the figures worthless.
    public void requireSound() {
        if (!faults.isEmpty()) {
            throw new IllegalStateException(String.join("; ", faults));
        }
    }

    /// The donations a second of each turn; empty if the server was not measured.
    public List<Double> perSecond(Part server) {
        return rates.stream()
                .filter(rate -> rate.server() == server)
                .map(Rate::perSecond)
                .toList();
    }

    /// The turn with the median rate of a server that was measured.
    public Rate medianTurn(Part server) {
        List<Rate> turns = rates.stream()
                .filter(rate -> rate.server() == server)
                .sorted(Comparator.comparingDouble(Rate::perSecond))
                .toList();
        return turns.get(turns.size() / 2);
    }

    /// The seconds of each start; empty if the build was not measured.
    public List<Double> startSeconds(Build build) {
        return starts.stream()
                .filter(start -> start.build() == build)
                .map(Start::seconds)
                .toList();
    }

    public String text() {
        StringBuilder text = new StringBuilder("ledger on " + database + "\n");
        for (Rate rate : rates.stream()
                .map(Rate::server)
                .distinct()
                .map(this::medianTurn)
                .toList()) {
            text.append(String.format(
                    Locale.ROOT,
                    "%-21s %s; median %.1f ms, p99 %.1f ms%s\n",
                    label(rate.server()),
                    rate.throughput().text(),
                    rate.medianMillis(),
                    rate.p99Millis(),
                    rate.server() == Part.PLAIN ? "" : ratio(rate.perSecond(), perSecond(Part.PLAIN), "plain")));
        }
        for (Build build : Build.values()) {
            List<Double> seconds = startSeconds(build).stream().sorted().toList();
            if (!seconds.isEmpty()) {
                double median = Statistics.median(seconds);
                text.append(String.format(
                        Locale.ROOT,
                        "%-21s %6.2f s until ready (%.2f to %.2f)%s\n",
                        label(build),
                        median,
                        seconds.getFirst(),
                        seconds.getLast(),
                        build == Build.RELEASE ? "" : ratio(median, startSeconds(Build.RELEASE), "the release")));
            }
        }
        faults.forEach(fault -> text.append("WRONG: ").append(fault).append('\n'));
        return text.toString();
    }

    private static String ratio(double value, List<Double> peer, String name) {
        return peer.isEmpty() ? "" : String.format(Locale.ROOT, "; %.2f × %s", value / Statistics.median(peer), name);
    }

    static String label(Part part) {
        return switch (part) {
            case PLAIN -> "plain Helidon";
            case ONE -> "one node";
            case THREE -> "three nodes";
            case TUNED -> "three tuned nodes";
            case START -> "start";
        };
    }

    private static String label(Build build) {
        return switch (build) {
            case CACHED -> "start with the cache";
            case UNCACHED -> "start without it";
            case RELEASE -> "start of the release";
        };
    }
}
