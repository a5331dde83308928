package dev.pando.proof.chaos.donations;

import static dev.pando.proof.chaos.testbed.NetworkText.line;
import static dev.pando.proof.chaos.testbed.NetworkText.show;

import dev.pando.proof.chaos.donations.Books.Tally;
import dev.pando.proof.chaos.testbed.TimesText;
import java.io.PrintWriter;

/// The report of a run with donations, for people.
final class DonationsText {

    static void print(DonationsReport report, PrintWriter out) {
        line(
                out,
                "%5s %-14s %8s %8s %8s %8s %8s %8s %10s",
                "fault",
                "",
                "took ms",
                "again ms",
                "201",
                "200",
                "4xx",
                "later",
                "no answer");
        report.cycles()
                .forEach(cycle -> line(
                        out,
                        "%5d %-14s %8.0f %8s %s",
                        cycle.number(),
                        cycle.what(),
                        cycle.took(),
                        show(cycle.again()),
                        tally(cycle.requests())));
        line(out, "%-38s %s", "all", tally(report.requests()));
        out.println();
        TimesText.timesHead(out);
        TimesText.times(out, "a donation is recorded", report.delay());
        TimesText.times(out, "fault over, all nodes take some", report.again());
        out.println();
        report.totals()
                .forEach((currency, total) -> line(
                        out, "%s %s in %,d donations", currency, total.amount().toPlainString(), total.donations()));
        line(
                out,
                "seed %d, %,d donations sent, %,d in the ledger, %.0f s, %.0f a second",
                report.seed(),
                report.donations(),
                report.recorded(),
                report.seconds(),
                report.recorded() / report.seconds());
        out.println(report.isSound() ? "The clients' books and the ledger agree." : "WRONG: " + report.wrong());
        report.faults().forEach(fault -> out.println("  " + fault));
    }

    private static String tally(Tally tally) {
        return "%8d %8d %8d %8d %10d"
                .formatted(tally.created(), tally.known(), tally.refused(), tally.later(), tally.unanswered());
    }

    private DonationsText() {}
}
