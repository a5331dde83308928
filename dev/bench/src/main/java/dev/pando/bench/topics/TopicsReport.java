package dev.pando.bench.topics;

import java.util.List;
import java.util.Locale;

/// The figures of `pando bench topics`.
///
/// @param fanOuts Pando with callbacks first, and Pekko last
public record TopicsReport(int subscribers, int presences, List<FanOut> fanOuts) {

    /// The figures of one contender.
    ///
    /// @param medianMillis from publishing until the publisher knows that all subscribers have the message
    /// @param bytesPerNode of one message's signal; 0 for Pekko, where it is not measured
    /// @param ghostMillis from noticing a `kill -9` until no presence is left; only for Pando with callbacks
    public record FanOut(
            String contender,
            double medianMillis,
            double bestMillis,
            double worstMillis,
            long bytesPerNode,
            double ghostMillis) {}

    public String text() {
        FanOut pando = fanOuts.getFirst();
        FanOut pekko = fanOuts.getLast();
        StringBuilder text = new StringBuilder(line("One message of 1 KiB to %,d subscribers on 3 nodes", subscribers));
        for (FanOut row : fanOuts) {
            text.append(line(
                    "  %-18s %,9.1f ms (%,.1f to %,.1f), %.1f times as fast as Pekko",
                    row.contender(),
                    row.medianMillis(),
                    row.bestMillis(),
                    row.worstMillis(),
                    pekko.medianMillis() / row.medianMillis()));
        }
        return text.append(line("Pando sends %,d bytes to each other node.", pando.bytesPerNode()))
                .append(line(
                        "%,d presences are gone %,.0f ms after the kill -9 of their node is noticed.",
                        presences, pando.ghostMillis()))
                .toString();
    }

    @SuppressWarnings("AnnotateFormatMethod") // Error Prone's annotations are no dependency
    private static String line(String format, Object... values) {
        return String.format(Locale.ROOT, format, values) + "\n";
    }
}
