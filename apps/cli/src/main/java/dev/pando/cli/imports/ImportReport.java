package dev.pando.cli.imports;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.SerializationFeature;
import dev.pando.cli.Json;
import dev.pando.donations.files.FileSummary;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.joda.money.Money;

/// What an import found, with amounts as text, so that no reader of JSON rounds them.
///
/// @param records donations
/// @param totals their sums by currency
/// @param refunds rows with a negative amount, which are no donations
/// @param refunded their sums by currency, which the totals do not take into account
/// @param totalRows rows that add up others
/// @param zeroRows rows with an amount of zero
/// @param ledger what became of the donations, if a ledger or a service was named
record ImportReport(
        long records,
        long rejected,
        SortedMap<String, String> totals,
        long refunds,
        SortedMap<String, String> refunded,
        long totalRows,
        long zeroRows,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Recorded> ledger) {

    /// What a ledger did with the donations, or would do.
    ///
    /// @param recorded new ones
    /// @param known those that it had already
    /// @param different those whose id it had already, with another donation
    record Recorded(long recorded, long known, long different) {

        long done() {
            return recorded + known + different;
        }
    }

    static ImportReport of(FileSummary summary) {
        return new ImportReport(
                summary.gifts(),
                summary.rejected(),
                texts(summary.totals()),
                summary.refunds(),
                texts(summary.refunded()),
                summary.totalRows(),
                summary.zeroRows(),
                Optional.empty());
    }

    ImportReport with(Recorded result) {
        return new ImportReport(records, rejected, totals, refunds, refunded, totalRows, zeroRows, Optional.of(result));
    }

    private static SortedMap<String, String> texts(SortedMap<String, Money> sums) {
        SortedMap<String, String> texts = new TreeMap<>();
        sums.forEach((currency, sum) -> texts.put(currency, sum.getAmount().toPlainString()));
        return texts;
    }

    String json() {
        try {
            return Json.mapper().enable(SerializationFeature.INDENT_OUTPUT).writeValueAsString(this);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    String text() {
        var text = new StringJoiner(System.lineSeparator());
        text.add(counted(records, "donation", "donations") + sums(totals));
        if (refunds > 0) {
            text.add(counted(refunds, "refund", "refunds") + sums(refunded) + ", not taken off");
        }
        if (totalRows > 0) {
            text.add(counted(totalRows, "total row", "total rows") + ", left out");
        }
        if (zeroRows > 0) {
            text.add(counted(zeroRows, "row", "rows") + " with an amount of zero, left out");
        }
        if (rejected > 0) {
            text.add(counted(rejected, "row", "rows") + " rejected");
        }
        ledger.ifPresent(result -> {
            text.add(counted(result.recorded(), "donation", "donations") + " new in the ledger, "
                    + "%,d there already".formatted(result.known()));
            if (result.different() > 0) {
                text.add(counted(result.different(), "id", "ids") + " there already with another donation");
            }
        });
        return text.toString();
    }

    static String counted(long count, String one, String many) {
        return String.format(Locale.ROOT, "%,d %s", count, count == 1 ? one : many);
    }

    private static String sums(SortedMap<String, String> sums) {
        var text = new StringJoiner(", ", ": ", "").setEmptyValue("");
        sums.forEach((currency, sum) -> text.add(currency + " " + grouped(new BigDecimal(sum))));
        return text.toString();
    }

    static String grouped(Money amount) {
        return grouped(amount.getAmount());
    }

    private static String grouped(BigDecimal amount) {
        return String.format(Locale.ROOT, "%,." + amount.scale() + "f", amount);
    }
}
