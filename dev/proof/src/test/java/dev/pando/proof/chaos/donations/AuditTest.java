package dev.pando.proof.chaos.donations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.proof.chaos.donations.Books.Finding;
import dev.pando.proof.chaos.donations.Books.Row;
import dev.pando.proof.chaos.donations.Books.Wrong;
import dev.pando.proof.chaos.donations.ClientLine.Tried;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The rules for nodes with journals, on one key with two contents. `BooksTest` has the other rules.
final class AuditTest {

    private static final Gift GIFT = new Gift(1, Gift.Kind.REUSED, "EUR", new BigDecimal("12.50"));
    private static final Row FIRST = new Row(GIFT.donor(), "EUR", GIFT.sent(Errand.GIVE));
    private static final Row SECOND = new Row(GIFT.donor(), "EUR", GIFT.sent(Errand.REUSE));
    private static final Row ERASED = new Row("[erased]", "EUR", GIFT.amount());

    private final List<Tried> tries = new ArrayList<>();

    private void answered(Errand errand, int status) {
        Optional<String> shown = Optional.of(GIFT.text(errand)).filter(_ -> errand != Errand.STATUS);
        tries.add(new Tried(1, errand, 1, status, shown, false, 0, 0, 1));
    }

    private Audit audit(Row... conflicts) {
        return new Audit(_ -> GIFT, Map.of(1, tries), List.of(conflicts));
    }

    private List<Wrong> wrong(List<Row> ledger, Row... conflicts) {
        return audit(conflicts).donations(1, ledger).stream()
                .map(Finding::wrong)
                .toList();
    }

    @Test
    void aDonationThatSeveralJournalsHaveTakenIsInTheLedgerOnce() {
        answered(Errand.GIVE, 202);
        answered(Errand.GIVE, 202);

        assertThat(wrong(List.of(FIRST))).isEmpty();
        assertThat(wrong(List.of())).containsExactly(Wrong.LOST);
        assertThat(wrong(List.of(FIRST, FIRST))).containsExactly(Wrong.DOUBLED);
    }

    @Test
    void ofTwoJournaledContentsEitherIsTheRowAndTheOtherIsOneConflict() {
        answered(Errand.GIVE, 202);
        answered(Errand.REUSE, 202);

        assertThat(wrong(List.of(FIRST), SECOND)).isEmpty();
        assertThat(wrong(List.of(SECOND), FIRST)).isEmpty();
        assertThat(wrong(List.of(FIRST))).containsExactly(Wrong.LOST);
        assertThat(wrong(List.of(SECOND))).containsExactly(Wrong.LOST);
        assertThat(wrong(List.of(FIRST), SECOND, SECOND)).containsExactly(Wrong.DOUBLED);
    }

    @Test
    void aRecordedDonationNeverBecomesTheConflict() {
        answered(Errand.GIVE, 201);
        answered(Errand.REUSE, 202);

        assertThat(wrong(List.of(FIRST), SECOND)).isEmpty();
        assertThat(wrong(List.of(SECOND), FIRST)).containsExactly(Wrong.ALTERED);
    }

    @Test
    void aSecondContentMayOvertakeAPendingDonation() {
        answered(Errand.GIVE, 202);
        answered(Errand.REUSE, 201);

        assertThat(wrong(List.of(SECOND), FIRST)).isEmpty();
        assertThat(wrong(List.of(FIRST), SECOND)).containsExactly(Wrong.ALTERED);
        assertThat(audit(FIRST).expected()).containsEntry("EUR", new ClientLine.Total(1, SECOND.amount()));
    }

    @Test
    void aConflictNeedsTwoContentsThatWereSent() {
        answered(Errand.GIVE, 202);

        assertThat(wrong(List.of(FIRST), FIRST)).containsExactly(Wrong.FALSE_CONFLICT);
        assertThat(wrong(List.of(FIRST), SECOND)).containsExactly(Wrong.FALSE_CONFLICT);
    }

    @Test
    void aJournaledDonationHasAStatus() {
        answered(Errand.GIVE, 202);
        answered(Errand.STATUS, 200);
        assertThat(wrong(List.of(FIRST))).isEmpty();

        answered(Errand.STATUS, 404);
        assertThat(wrong(List.of(FIRST))).containsExactly(Wrong.REFUSED);
    }

    @Test
    void aReplayKeepsTheDonationOfAnErasedDonorButNotTheName() {
        answered(Errand.GIVE, 202);
        assertThat(wrong(List.of(ERASED))).containsExactly(Wrong.INTRUDED, Wrong.LOST);

        answered(Errand.ERASE, 200);
        assertThat(wrong(List.of(ERASED))).isEmpty();
        assertThat(wrong(List.of(FIRST))).containsExactly(Wrong.NOT_ERASED);
        assertThat(wrong(List.of())).containsExactly(Wrong.LOST);
    }
}
