package dev.pando.cli.entities;

import dev.pando.core.internal.LogLimiter;
import dev.pando.sql.internal.transfer.TransferProgress;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Locale;

/// Prints a line now and then, which suits both a terminal and the log of a container.
final class ProgressLines implements TransferProgress {

    private final LogLimiter limiter = new LogLimiter(Duration.ofSeconds(2));
    private final PrintWriter terminal;

    ProgressLines(PrintWriter terminal) {
        this.terminal = terminal;
        limiter.postpone(System.nanoTime());
    }

    @Override
    public void at(String step, long rows, long total) {
        if (limiter.tryAcquire(System.nanoTime())) {
            terminal.printf(Locale.ROOT, "%s: %,d of %,d rows%n", step, rows, total)
                    .flush();
        }
    }
}
