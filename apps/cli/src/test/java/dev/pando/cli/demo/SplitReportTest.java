package dev.pando.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.donations.ClientKey;
import dev.pando.donations.Donation;
import dev.pando.donations.Donor;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.joda.money.Money;
import org.junit.jupiter.api.Test;

final class SplitReportTest {

    private static final List<Donation> RECEIPTS = List.of(donation("a", "EUR 10.00"), donation("b", "EUR 2.50"));

    private static Donation donation(String id, String amount) {
        return new Donation(id, new Donor("Ada"), Money.parse(amount), "eu-west", Instant.EPOCH);
    }

    private static Donation row(String key, String amount) {
        return donation(new ClientKey(Optional.empty(), key).id(), amount);
    }

    private static String text(Donation... ledger) {
        StringWriter text = new StringWriter();
        SplitReport.of(RECEIPTS, 1, List.of(ledger)).print(new PrintWriter(text, true));
        return text.toString();
    }

    @Test
    void theBooksAgreeIfEachReceiptHasItsRow() {
        assertThat(text(row("b", "EUR 2.50"), row("a", "EUR 10.00")))
                .containsPattern("EUR +2 +12.50 +2 +12.50")
                .contains("The books agree: 2 donations, 1 through a journal");
    }

    @Test
    void aLostDonationIsFoundEvenIfADoubledOneBalancesTheSum() {
        assertThat(text(row("a", "EUR 10.00"), row("c", "EUR 2.50")))
                .contains("THE BOOKS DIFFER", "not in the ledger: 1", "doubled or have no receipt: 1");
    }

    @Test
    void swappedAmountsAreFound() {
        assertThat(text(row("a", "EUR 2.50"), row("b", "EUR 10.00")))
                .contains("THE BOOKS DIFFER", "with other content: 2");
    }
}
