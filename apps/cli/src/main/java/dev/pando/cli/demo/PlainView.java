package dev.pando.cli.demo;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.Locale;
import java.util.stream.Collectors;

/// The progress as plain lines, for a pipe or a log.
final class PlainView implements SplitView {

    private static final Duration LINE_INTERVAL = Duration.ofSeconds(2);

    private final PrintWriter out;
    private Duration next = LINE_INTERVAL;

    PlainView(PrintWriter out) {
        this.out = out;
    }

    @Override
    public void print(String line) {
        out.println(line);
        out.flush();
    }

    @Override
    public void update(Sample sample) {
        if (sample.time().compareTo(next) < 0) {
            return;
        }
        next = Duration.ofSeconds(sample.time().toSeconds()).plus(LINE_INTERVAL);
        print(String.format(
                Locale.ROOT,
                "%3d s    taken: %s; in journals %,d; in the ledger %,d",
                sample.time().toSeconds(),
                sample.centres().stream()
                        .map(centre -> String.format(Locale.ROOT, "%s %,d", centre.city(), centre.taken()))
                        .collect(Collectors.joining(", ")),
                sample.pending(),
                sample.inLedger()));
    }
}
