package dev.pando.cli.demo;

import dev.pando.cli.UsageException;
import dev.pando.donations.Ledger;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Keeps the demo out of a real ledger, to which it would add invented donations.
final class LedgerGuard {

    /// The nodes of a service may have these names too, so the source has to match as well.
    private static final Pattern DEMO_NODE = Pattern.compile("node[1-9](@.*)?");

    private LedgerGuard() {}

    /// Accepts donations that nodes of a demo have recorded, from the sample or from the source of this run.
    ///
    /// @throws UsageException if the ledger has others
    static void requireOnlyDemoDonations(Ledger ledger, String source) {
        long own = Stream.of(ImportOptions.SAMPLE, source)
                .distinct()
                .flatMap(name -> ledger.report(name).rowsByNode().entrySet().stream())
                .filter(node -> DEMO_NODE.matcher(node.getKey()).matches())
                .mapToLong(Map.Entry::getValue)
                .sum();
        long others = ledger.report().rows() - own;
        if (others > 0) {
            throw new UsageException(String.format(
                    Locale.ROOT,
                    "--ledger: the ledger has %,d %s that this demo did not make, so nothing was recorded. Pass a new"
                            + " folder, or --force to add the demo's donations to it",
                    others,
                    others == 1 ? "donation" : "donations"));
        }
    }
}
