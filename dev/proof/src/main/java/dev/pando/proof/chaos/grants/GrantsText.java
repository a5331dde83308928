package dev.pando.proof.chaos.grants;

import static dev.pando.proof.chaos.testbed.NetworkText.line;
import static dev.pando.proof.chaos.testbed.NetworkText.show;

import dev.pando.proof.chaos.grants.GrantsReport.Share;
import dev.pando.proof.chaos.testbed.TimesText;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/// The report of a run with names that a majority grants, for people.
final class GrantsText {

    static void print(GrantsReport report, PrintWriter out) {
        line(
                out,
                "%5s %-24s %10s %8s %9s %9s %8s %9s %6s %6s",
                "cycle",
                "fault",
                "operations",
                "refused",
                "majority",
                "minority",
                "next ms",
                "again ms",
                "late",
                "wrong");
        for (GrantsReport.Cycle cycle : report.cycles()) {
            line(
                    out,
                    "%5d %-24s %10d %8d %9s %9s %8s %9s %6d %6d",
                    cycle.number(),
                    cycle.what(),
                    cycle.operations(),
                    cycle.refused(),
                    percent(cycle.majority()),
                    percent(cycle.minority()),
                    show(cycle.next()),
                    show(cycle.again()),
                    cycle.writes().late(),
                    cycle.wrong());
        }
        out.println();
        report.operations().forEach((kind, outcomes) -> line(out, "%-11s %s", kind, outcomes(outcomes)));
        out.println();
        TimesText.timesHead(out);
        TimesText.times(out, "leader killed, next name", report.next());
        TimesText.times(out, "fault over, names on all nodes", report.again());
        line(
                out,
                "answered during cuts: %s with a majority, %s without",
                percent(report.majority()),
                percent(report.minority()));
        line(
                out,
                "%d writes to the sink, %d of former holders after the next grant; %d of these refused, the others"
                        + " came before the next holder's first",
                report.writes().all(),
                report.writes().late(),
                report.writes().refused());
        line(out, "seed %d, %.0f s", report.seed(), report.seconds());
        out.println(report.isSound() ? "No violation." : "VIOLATIONS: " + report.wrong());
        report.faults().forEach(fault -> out.println("  " + fault));
    }

    private static String outcomes(Map<String, Long> outcomes) {
        return outcomes.entrySet().stream()
                .map(entry -> entry.getValue() + " " + entry.getKey())
                .collect(Collectors.joining(", "));
    }

    private static String percent(Share share) {
        return share.percent()
                .map(value -> String.format(Locale.ROOT, "%.1f %%", value))
                .orElse("-");
    }

    private GrantsText() {}
}
