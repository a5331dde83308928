package dev.pando.proof.chaos.names;

import static dev.pando.proof.chaos.testbed.NetworkText.line;
import static dev.pando.proof.chaos.testbed.NetworkText.show;
import static dev.pando.proof.chaos.testbed.TimesText.converged;
import static dev.pando.proof.chaos.testbed.TimesText.times;
import static dev.pando.proof.chaos.testbed.TimesText.timesHead;
import static dev.pando.proof.chaos.testbed.TimesText.verdict;

import java.io.PrintWriter;

/// The report of a run with names, for people.
final class NamesText {

    static void print(NamesReport report, PrintWriter out) {
        line(
                out,
                "%5s %-19s %5s %6s %8s %9s %12s %13s %6s %6s",
                "cycle",
                "fault",
                "nodes",
                "names",
                "granted",
                "conflicts",
                "re-merge ms",
                "converged ms",
                "error",
                "wrong");
        for (NamesReport.Cycle cycle : report.cycles()) {
            line(
                    out,
                    "%5d %-19s %5d %6d %8d %9d %12s %13s %6s %6d",
                    cycle.number(),
                    cycle.what(),
                    cycle.nodes(),
                    cycle.names(),
                    cycle.granted(),
                    cycle.conflicts(),
                    show(cycle.remerge()),
                    converged(cycle.busy(), cycle),
                    show(cycle.took().error()),
                    cycle.wrong());
        }
        out.println();
        timesHead(out);
        times(out, "one cluster again", report.remerge());
        times(out, "then until names are right", report.converged());
        report.error()
                .ifPresent(error -> line(
                        out, "a node looks at its names every few ms, and did so here after up to %.0f ms", error));
        report.leftOut().forEach(what -> out.println("left out: " + what));
        line(out, "seed %d, %d conflicts, %.0f s", report.seed(), report.conflicts(), report.seconds());
        verdict(out, report.wrong(), report.faults());
    }

    private NamesText() {}
}
