package dev.pando.cli.demo;

import java.time.Duration;
import java.util.List;

/// Shows the progress of a [SplitDemo].
interface SplitView {

    /// The state of the demo at one time.
    ///
    /// @param time since the first donation
    /// @param inLedger donations in the ledger
    record Sample(Duration time, boolean partitioned, List<Centre.State> centres, long inLedger) {

        int taken() {
            return centres.stream().mapToInt(Centre.State::taken).sum();
        }

        int pending() {
            return centres.stream()
                    .mapToInt(centre -> centre.meters().pending())
                    .sum();
        }
    }

    /// Prints a line that stays.
    void print(String line);

    void update(Sample sample);
}
