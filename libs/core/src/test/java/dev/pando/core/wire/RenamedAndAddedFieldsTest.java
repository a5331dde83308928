package dev.pando.core.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RenamedAndAddedFieldsTest {

    @WireName("Phase")
    enum FormerPhase {
        OPEN
    }

    @WireName("Phase")
    enum Phase {
        CLOSED,
        @WireName("OPEN")
        ACTIVE
    }

    @WireName("State")
    record Former(long cents, FormerPhase phase) {}

    @WireName("State")
    record Renamed(@WireName("cents") long balance, Phase phase) {}

    @WireName("State")
    record Defaults(
            @WireDefault("EUR") String currency,
            @WireDefault("-3") int count,
            @WireDefault("true") boolean active,
            @WireDefault("ACTIVE") Phase next,
            @WireDefault("PT5M") Duration delay,
            @WireDefault("2026-01-31") LocalDate day,
            @WireDefault("1.50") Optional<BigDecimal> fee) {}

    record BadBoolean(@WireDefault("yes") boolean field) {}

    record BadNumber(@WireDefault("300") byte field) {}

    record BadConstant(@WireDefault("active") Phase field) {}

    record BadDate(@WireDefault("31.1.2026") LocalDate field) {}

    record NoLiteral(@WireDefault("[]") List<String> field) {}

    record Twins(long cents, @WireName("cents") long balance) {}

    enum TwinConstants {
        OPEN,
        @WireName("OPEN")
        ACTIVE
    }

    private static final byte[] STORED = new Build<Former>() {}.encode(new Former(5, FormerPhase.OPEN));

    @Test
    void aRenamedFieldOrConstantKeepsItsBytes() {
        Build<Renamed> today = new Build<>() {};

        assertThat(today.read(STORED)).isEqualTo(new Renamed(5, Phase.ACTIVE));
        assertThat(today.write(new Renamed(5, Phase.ACTIVE))).isEqualTo(STORED);
    }

    @Test
    void aMissingFieldGetsItsDefault() {
        assertThat(new Build<Defaults>() {}.decode(STORED))
                .isEqualTo(new Defaults(
                        "EUR",
                        -3,
                        true,
                        Phase.ACTIVE,
                        Duration.ofMinutes(5),
                        LocalDate.of(2026, 1, 31),
                        Optional.of(new BigDecimal("1.50"))));
    }

    @ParameterizedTest
    @ValueSource(classes = {BadBoolean.class, BadNumber.class, BadConstant.class, BadDate.class, NoLiteral.class})
    void aBadLiteralIsRefusedWithItsField(Class<?> type) {
        assertThatThrownBy(Codec.builder().roots(type)::build)
                .isInstanceOf(WireException.class)
                .hasMessageContaining(type.getName() + ".field: @WireDefault");
    }

    @ParameterizedTest
    @ValueSource(classes = {Twins.class, TwinConstants.class})
    void twoMembersCannotShareAName(Class<?> type) {
        assertThatThrownBy(Codec.builder().roots(type)::build)
                .hasMessageContainingAll(type.getName(), "another @WireName");
    }

    @WireName("Payment")
    record Payment(long number) {}

    @WireName("Payment")
    record NotedPayment(long number, int note) {}

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSlidingWindowDeletesItsOldestRecord(boolean newestFirst) {
        Build<List<NotedPayment>> later = new Build<>() {};
        Build<List<Payment>> former = new Build<>() {};
        List<Payment> recent = former.read(later.encode(List.of(new NotedPayment(1, 10), new NotedPayment(2, 20))));

        byte[] next = former.write(
                newestFirst ? List.of(new Payment(3), recent.getFirst()) : List.of(recent.getLast(), new Payment(3)));

        assertThat(later.read(next))
                .containsExactlyInAnyOrder(
                        new NotedPayment(3, 0), newestFirst ? new NotedPayment(1, 10) : new NotedPayment(2, 20));
    }

    @WireName("Payment")
    record CheckedPayment(long number, boolean checked) {}

    @Test
    void aMigrationThatFitsBestAndWouldLoseAFieldIsNotSkipped() {
        byte[] stored = new Build<NotedPayment>() {}.encode(new NotedPayment(1, 10));
        var migration = StateMigration.from(Payment.class, old -> new CheckedPayment(old.number(), true));

        assertThatThrownBy(() -> new Build<CheckedPayment>() {}.read(stored, List.of(migration)))
                .hasMessageContainingAll("would lose", "@RemovedFields(\"note\")");
    }

    @WireName("shop.Entry")
    record Entry(long cents) {}

    @WireName("billing.Entry")
    record MovedEntry(long cents) {}

    @WireName("library.Entry")
    record OtherEntry(String key) {}

    @WireName("Ledger")
    record Ledger(Entry entry) {}

    @WireName("Ledger")
    record MovedLedger(MovedEntry entry) {}

    @Test
    void aMovedTypeIsFoundAlthoughAnotherHasItsSimpleName() {
        byte[] stored = new Build<Ledger>() {}.encode(new Ledger(new Entry(5)));
        Codec today = Codec.builder().roots(MovedLedger.class, OtherEntry.class).build();

        assertThat(today.acrossPackages().decode(Object.class, stored)).isEqualTo(new MovedLedger(new MovedEntry(5)));
    }
}
