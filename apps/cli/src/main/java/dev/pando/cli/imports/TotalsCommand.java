package dev.pando.cli.imports;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.SerializationFeature;
import dev.pando.cli.Json;
import dev.pando.cli.Subcommand;
import dev.pando.donations.GroupTotal;
import java.io.PrintWriter;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `pando totals`.
@Command(
        name = "totals",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Sums what a ledger holds, by currency.")
public final class TotalsCommand implements Subcommand, Callable<Integer> {

    @Mixin
    ReaderOptions from = new ReaderOptions();

    @Option(names = "--source", paramLabel = "NAME", description = "Only donations from this source.")
    @Nullable
    String source;

    @Option(names = "--json", description = "Prints the totals as JSON.")
    boolean json;

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandSpec spec;

    /// What a ledger holds.
    ///
    /// @param totals the sums of the donations by currency, from which refunds are not taken off; so are the others
    record Totals(
            long records,
            SortedMap<String, String> totals,
            SortedMap<String, String> zakat,
            SortedMap<String, String> refunded) {}

    @Override
    public Integer call() throws JsonProcessingException, InterruptedException {
        SortedMap<String, GroupTotal> sums = new TreeMap<>();
        try (LedgerReader ledger = from.open(spec.commandLine().getErr())) {
            ledger.totals().stream()
                    .filter(group -> source == null || source.equals(group.source()))
                    .forEach(group -> sums.merge(group.currency(), group, TotalsCommand::plus));
        }
        long records = sums.values().stream().mapToLong(GroupTotal::donations).sum();
        PrintWriter out = spec.commandLine().getOut();
        if (json) {
            var totals = new Totals(
                    records,
                    texts(sums, GroupTotal::amount),
                    texts(sums, GroupTotal::zakat),
                    texts(sums, GroupTotal::refunded));
            out.println(Json.mapper().enable(SerializationFeature.INDENT_OUTPUT).writeValueAsString(totals));
        } else {
            out.println(ImportReport.counted(records, "donation", "donations"));
            sums.forEach((currency, sum) -> out.println("%s %24s  zakat %20s  refunded %20s"
                    .formatted(
                            currency,
                            ImportReport.grouped(sum.amount()),
                            ImportReport.grouped(sum.zakat()),
                            ImportReport.grouped(sum.refunded()))));
        }
        out.flush();
        return 0;
    }

    /// Sums of one currency, whatever their regions and sources.
    private static GroupTotal plus(GroupTotal one, GroupTotal other) {
        return new GroupTotal(
                one.currency(),
                one.region(),
                one.source(),
                one.donations() + other.donations(),
                one.amount().plus(other.amount()),
                one.zakat().plus(other.zakat()),
                one.refunded().plus(other.refunded()));
    }

    private static SortedMap<String, String> texts(
            SortedMap<String, GroupTotal> sums, Function<GroupTotal, Money> part) {
        SortedMap<String, String> texts = new TreeMap<>();
        sums.forEach((currency, sum) ->
                texts.put(currency, part.apply(sum).getAmount().toPlainString()));
        return texts;
    }
}
