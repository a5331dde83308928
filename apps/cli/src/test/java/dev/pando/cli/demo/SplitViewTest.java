package dev.pando.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SplitViewTest {

    private final StringWriter output = new StringWriter();

    /// One centre that takes 20 donations a second, and is cut off after a third of the time.
    private static void play(SplitView view, int seconds) {
        int split = seconds / 3;
        for (int second = 0; second <= seconds; second++) {
            int recorded = 20 * Math.min(second, split);
            int journaled = 20 * second - recorded;
            var meters = new Centre.Meters(true, second > split ? 0 : 2, journaled);
            view.update(new SplitView.Sample(
                    Duration.ofSeconds(second),
                    second > split,
                    List.of(new Centre.State("Dublin", meters, recorded, journaled, 0)),
                    recorded));
            if (second == split) {
                view.print("The network splits.");
            }
        }
    }

    @Test
    void theLiveViewRedrawsOneChartBelowThePrintedLines() {
        play(new LiveView(new PrintWriter(output)), 6);

        assertThat(new Screen(output.toString()).lines())
                .map(line -> line.replaceAll(" +", " "))
                .startsWith(
                        "The network splits.",
                        "",
                        "network ━━━━×××××××× split",
                        "Dublin ▇▇▇▇▇▇▇▇▇▇▇▇ 120 taken, alone",
                        "journals ▂▂▄▄▆▆▇▇ 80 pending",
                        "ledger ▄▄▇▇▇▇▇▇▇▇▇▇ 40 recorded")
                .hasSize(7);
    }

    @Test
    void aLongRunFitsInto80Columns() {
        play(new LiveView(new PrintWriter(output)), 120);

        assertThat(new Screen(output.toString()).lines())
                .allMatch(line -> line.length() <= 80)
                .anyMatch(line -> line.contains("━".repeat(16) + "×".repeat(32)));
    }

    @Test
    void aPipeGetsPlainLines() {
        play(new PlainView(new PrintWriter(output)), 4);

        assertThat(output.toString().lines())
                .containsExactly(
                        "The network splits.",
                        "  2 s    taken: Dublin 40; in journals 20; in the ledger 20",
                        "  4 s    taken: Dublin 80; in journals 60; in the ledger 20");
    }
}
