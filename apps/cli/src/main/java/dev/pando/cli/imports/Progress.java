package dev.pando.cli.imports;

import java.io.PrintWriter;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/// Says on a terminal how far an import has come, and how long it will take.
final class Progress {

    private static final long PAUSE = TimeUnit.MILLISECONDS.toNanos(500);

    private final PrintWriter terminal;
    private final boolean shown;
    private final long start = System.nanoTime();
    private long first = -1;
    private long next = start + PAUSE;
    private String last = "";

    /// @param shown whether somebody sees the terminal
    Progress(PrintWriter terminal, boolean shown) {
        this.terminal = terminal;
        this.shown = shown;
    }

    /// Thread-safe.
    ///
    /// @param done donations of the total, with those that were recorded before
    synchronized void at(long done, long total) {
        long now = System.nanoTime();
        if (first < 0) {
            first = done;
        }
        last = "\r" + line(first, done, total, now - start) + " ";
        if (shown && now - next >= 0) {
            next = now + PAUSE;
            terminal.print(last);
            terminal.flush();
        }
    }

    /// Ends the line, if there is one.
    synchronized void end() {
        if (next != start + PAUSE) {
            next = start + PAUSE;
            terminal.println(last);
            terminal.flush();
        }
    }

    /// @param first how many were done at the beginning
    static String line(long first, long done, long total, long nanos) {
        double rate = (done - first) * (double) TimeUnit.SECONDS.toNanos(1) / Math.max(1, nanos);
        long left = Math.round(Math.max(0, total - done) / Math.max(rate, 1e-9));
        return String.format(
                Locale.ROOT,
                "%,d of %,d donations, %,.0f a second, %d:%02d left",
                done,
                total,
                rate,
                left / 60,
                left % 60);
    }
}
