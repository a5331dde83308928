package dev.pando.proof.chaos.durable;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// What a run with durable servers found.
///
/// @param takeOvers how often another process has gone on with a state
/// @param longestSeconds for each liveness check, the longest time until its servers had all answered
/// @param faults what is not as promised
record DurableReport(
        long seed,
        double seconds,
        long answers,
        int killsOfNodes,
        int killsOfDatabase,
        int stopsInTransaction,
        int promotions,
        int killsOfPgBouncer,
        int takeOvers,
        Map<String, Double> longestSeconds,
        List<String> faults) {

    private static final int SHOWN = 20;

    DurableReport {
        faults = List.copyOf(faults);
    }

    @JsonProperty("sound")
    boolean isSound() {
        return faults.isEmpty();
    }

    void print(PrintWriter out) {
        out.printf(Locale.ROOT, "%,d answers in %.0f s, %d states taken over%n", answers, seconds, takeOvers);
        out.printf(
                Locale.ROOT,
                "kills of nodes: %d, of PostgreSQL: %d, of PgBouncer: %d; stops in a transaction: %d; promotions: %d%n",
                killsOfNodes,
                killsOfDatabase,
                killsOfPgBouncer,
                stopsInTransaction,
                promotions);
        longestSeconds.forEach((what, time) -> out.printf(Locale.ROOT, "%s: answered within %.1f s%n", what, time));
        faults.stream().limit(SHOWN).forEach(out::println);
        out.println(
                isSound()
                        ? "every server answers, no answered change is lost, and none was made twice"
                        : faults.size() + " faults");
    }
}
