package dev.pando.proof.chaos.donations;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Currency;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ChaosGiftTest {

    private static final List<ChaosGift> SOME = IntStream.rangeClosed(1, 1_000)
            .mapToObj(number -> ChaosGift.of(7, number))
            .toList();

    private static int decimals(ChaosGift gift) {
        return Currency.getInstance(gift.currency()).getDefaultFractionDigits();
    }

    @Test
    void aSeedAndANumberAlwaysGiveTheSameDonation() {
        assertThat(ChaosGift.of(7, 500)).isEqualTo(SOME.get(499)).isNotEqualTo(ChaosGift.of(8, 500));
    }

    @Test
    void aThousandHaveAllKindsAndCurrencies() {
        Set<ChaosGift.Kind> kinds = SOME.stream()
                .map(ChaosGift::kind)
                .collect(Collectors.toCollection(() -> EnumSet.noneOf(ChaosGift.Kind.class)));

        assertThat(kinds).isEqualTo(EnumSet.allOf(ChaosGift.Kind.class));
        assertThat(SOME).extracting(ChaosGift::currency).contains("EUR", "USD", "JPY", "KWD");
        assertThat(SOME).filteredOn(gift -> gift.kind() == ChaosGift.Kind.PLAIN).hasSizeGreaterThan(850);
    }

    @Test
    void onlyAnInvalidOneHasMoreDecimalsThanItsCurrency() {
        assertThat(SOME).allSatisfy(gift -> {
            assertThat(gift.amount()).isPositive();
            assertThat(gift.sent(ChaosErrand.GIVE).scale() > decimals(gift))
                    .isEqualTo(gift.kind() == ChaosGift.Kind.INVALID);
        });
    }

    @Test
    void underAReusedKeyAnotherAmountIsSent() {
        assertThat(SOME)
                .allSatisfy(gift -> assertThat(gift.sent(ChaosErrand.REUSE)).isNotEqualByComparingTo(gift.amount()));
    }

    @Test
    void aRowIsFoundByItsDonor() {
        assertThat(ChaosGift.numberOf(ChaosGift.of(1, 42).donor())).hasValue(42);
        assertThat(ChaosGift.numberOf("Donor x")).isEmpty();
    }
}
