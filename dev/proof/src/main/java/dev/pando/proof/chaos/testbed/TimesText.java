package dev.pando.proof.chaos.testbed;

import static dev.pando.proof.chaos.testbed.NetworkText.line;
import static dev.pando.proof.chaos.testbed.NetworkText.show;

import java.io.PrintWriter;
import java.util.List;

/// What the reports on names and on children have in common, for people.
public final class TimesText {

    public static String converged(boolean busy, AgreedCycle cycle) {
        return busy ? "busy" : show(cycle.took().converged());
    }

    public static void verdict(PrintWriter out, long wrong, List<String> faults) {
        out.println(wrong == 0 ? "No wrong state." : "WRONG STATES: " + wrong);
        faults.forEach(fault -> out.println("  " + fault));
    }

    public static void timesHead(PrintWriter out) {
        line(out, "%-30s %6s %9s %9s %9s", "milliseconds", "times", "median", "p99", "max");
    }

    public static void times(PrintWriter out, String what, NetworkReport.Times times) {
        line(
                out,
                "%-30s %6d %9s %9s %9s",
                what,
                times.count(),
                show(times.median()),
                show(times.p99()),
                show(times.max()));
    }

    private TimesText() {}
}
