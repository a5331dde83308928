package dev.pando.proof.chaos.scale;

import static dev.pando.proof.chaos.testbed.NetworkText.line;

import java.io.PrintWriter;

/// The report for people.
final class ScaleText {

    static void print(ScaleReport report, PrintWriter out) {
        line(
                out,
                "%-52s %8s %14s",
                report.nodes() + " nodes, failure timeout " + report.failureSeconds() + " s",
                "seconds",
                "sessions lost");
        for (ScaleReport.Step step : report.steps()) {
            line(out, "%-52s %8.1f %14d", step.what(), step.seconds(), step.lost());
        }
        out.println();
        line(
                out,
                "%-24s %10s %10s %10s %10s %9s",
                "idle, by node",
                "bytes/s",
                "most",
                "packets/s",
                "processor",
                "resident");
        for (Traffic idle : report.idle()) {
            line(
                    out,
                    "%-24s %,10.0f %,10.0f %10.0f %8.1f %% %6.0f MB",
                    idle.when(),
                    idle.bytes(),
                    idle.bytesMax(),
                    idle.packets(),
                    idle.processorPercent(),
                    idle.residentMegabytes());
        }
        line(out, "seed %d, %.0f s", report.seed(), report.seconds());
        out.println(report.isSound() ? "One cluster again each time, and nothing lost or doubled." : "NOT SOUND:");
        report.faults().forEach(fault -> out.println("  " + fault));
    }

    private ScaleText() {}
}
