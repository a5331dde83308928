package dev.pando.cli.demo;

import static dev.pando.cli.demo.DemoText.grouped;
import static dev.pando.cli.demo.DemoText.line;

import dev.pando.donations.ClientKey;
import dev.pando.donations.Donation;
import java.io.PrintWriter;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.joda.money.CurrencyUnit;
import org.joda.money.Money;

/// The result of a [SplitDemo]: the donors' receipts, compared with the ledger one by one.
///
/// @param taken donations that a centre answered with 2xx
/// @param journaled of these, the ones that it answered with 202
/// @param recorded rows of the ledger
/// @param faults empty if the books agree
record SplitReport(int taken, int journaled, int recorded, List<Total> totals, List<String> faults) {

    /// Both books in one currency.
    record Total(String currency, Sum receipts, Sum ledger) {}

    record Sum(int donations, BigDecimal amount) {

        static Sum of(CurrencyUnit currency, List<Donation> all) {
            List<Money> amounts = all.stream()
                    .map(Donation::amount)
                    .filter(amount -> amount.getCurrencyUnit().equals(currency))
                    .toList();
            return new Sum(amounts.size(), Money.total(currency, amounts).getAmount());
        }
    }

    /// @param receipts the id of each is its idempotency key
    static SplitReport of(List<Donation> receipts, int journaled, List<Donation> ledger) {
        Map<String, Donation> rows = new HashMap<>();
        ledger.forEach(row -> rows.put(row.id(), row));
        int lost = 0;
        int altered = 0;
        for (Donation receipt : receipts) {
            Donation row = rows.get(new ClientKey(Optional.empty(), receipt.id()).id());
            if (row == null) {
                lost++;
            } else if (!isSame(receipt, row)) {
                altered++;
            }
        }
        int surplus = ledger.size() - (receipts.size() - lost);
        List<String> faults = new ArrayList<>();
        count(faults, "donations that are not in the ledger", lost);
        count(faults, "donations that the ledger has with other content", altered);
        count(faults, "rows of the ledger that are doubled or have no receipt", surplus);
        List<Total> totals = Stream.concat(receipts.stream(), ledger.stream())
                .map(donation -> donation.amount().getCurrencyUnit())
                .distinct()
                .sorted()
                .map(currency -> new Total(currency.getCode(), Sum.of(currency, receipts), Sum.of(currency, ledger)))
                .toList();
        return new SplitReport(receipts.size(), journaled, ledger.size(), totals, faults);
    }

    /// The centre sets the time.
    private static boolean isSame(Donation receipt, Donation row) {
        return receipt.donor().equals(row.donor())
                && receipt.amount().equals(row.amount())
                && receipt.region().equals(row.region());
    }

    private static void count(List<String> faults, String what, int count) {
        if (count > 0) {
            faults.add(what + ": " + count);
        }
    }

    void print(PrintWriter out) {
        out.println();
        line(out, "%-8s %23s   %23s", "", "donors' receipts", "ledger");
        for (Total total : totals) {
            line(
                    out,
                    "%-8s %,5d %17s   %,5d %17s",
                    total.currency(),
                    total.receipts().donations(),
                    grouped(total.receipts().amount()),
                    total.ledger().donations(),
                    grouped(total.ledger().amount()));
        }
        out.println();
        if (faults.isEmpty()) {
            line(out, "The books agree: %,d donations, %,d through a journal, each recorded once.", taken, journaled);
        } else {
            out.println("THE BOOKS DIFFER:");
            faults.forEach(fault -> out.println("  " + fault));
        }
    }
}
