package dev.pando.proof.chaos.donations;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Currency;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class GiftTest {

    private static final List<Gift> SOME = IntStream.rangeClosed(1, 1_000)
            .mapToObj(number -> Gift.of(7, number))
            .toList();

    private static int decimals(Gift gift) {
        return Currency.getInstance(gift.currency()).getDefaultFractionDigits();
    }

    @Test
    void aSeedAndANumberAlwaysGiveTheSameDonation() {
        assertThat(Gift.of(7, 500)).isEqualTo(SOME.get(499)).isNotEqualTo(Gift.of(8, 500));
    }

    @Test
    void aThousandHaveAllKindsAndCurrencies() {
        Set<Gift.Kind> kinds =
                SOME.stream().map(Gift::kind).collect(Collectors.toCollection(() -> EnumSet.noneOf(Gift.Kind.class)));

        assertThat(kinds).isEqualTo(EnumSet.allOf(Gift.Kind.class));
        assertThat(SOME).extracting(Gift::currency).contains("EUR", "USD", "JPY", "KWD");
        assertThat(SOME).filteredOn(gift -> gift.kind() == Gift.Kind.PLAIN).hasSizeGreaterThan(850);
    }

    @Test
    void onlyAnInvalidOneHasMoreDecimalsThanItsCurrency() {
        assertThat(SOME).allSatisfy(gift -> {
            assertThat(gift.amount()).isPositive();
            assertThat(gift.sent(Errand.GIVE).scale() > decimals(gift)).isEqualTo(gift.kind() == Gift.Kind.INVALID);
        });
    }

    @Test
    void underAReusedKeyAnotherAmountIsSent() {
        assertThat(SOME).allSatisfy(gift -> assertThat(gift.sent(Errand.REUSE)).isNotEqualByComparingTo(gift.amount()));
    }

    @Test
    void aRowIsFoundByItsDonor() {
        assertThat(Gift.numberOf(Gift.of(1, 42).donor())).hasValue(42);
        assertThat(Gift.numberOf("Donor x")).isEmpty();
    }
}
