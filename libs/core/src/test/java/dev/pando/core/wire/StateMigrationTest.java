package dev.pando.core.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class StateMigrationTest {

    @WireName("Balance")
    record Cents(long cents) {}

    @WireName("Balance")
    record Whole(long euros) {}

    @WireName("Balance")
    record Balance(BigDecimal euros, Optional<String> note) {}

    @WireName("Balance")
    record Future(BigDecimal euros, Optional<String> note, int stars) {}

    @WireName("Balance")
    record Mixed(long cents, BigDecimal euros) {}

    private static final List<StateMigration<Balance>> MIGRATIONS = List.of(
            StateMigration.from(Long.class, cents -> balance(cents, "long")),
            StateMigration.from(Cents.class, old -> balance(old.cents(), "cents")),
            StateMigration.from(Whole.class, old -> balance(100 * old.euros(), "whole")),
            StateMigration.fromList(Cents.class, old -> balance(old.getFirst().cents(), "list")),
            StateMigration.fromSet(String.class, old -> balance(old.size(), "set")),
            StateMigration.fromMap(String.class, Cents.class, old -> balance(old.size(), "map")));

    private final Build<Balance> today = new Build<>() {};

    private static Balance balance(long cents, String note) {
        return new Balance(BigDecimal.valueOf(cents, 2), Optional.of(note));
    }

    private Balance migrated(Object stored, Class<?> listed) {
        return today.read(Codec.builder().roots(listed).build().encode(stored), MIGRATIONS);
    }

    @Test
    void theMigrationThatFitsTheStoredFormBestRuns() {
        assertThat(migrated(5, Cents.class)).isEqualTo(balance(5, "long"));
        assertThat(migrated(new Cents(5), Cents.class)).isEqualTo(balance(5, "cents"));
        assertThat(migrated(new Cents(0), Cents.class)).isEqualTo(balance(0, "cents"));
        assertThat(migrated(new Whole(5), Whole.class)).isEqualTo(balance(500, "whole"));
        assertThat(migrated(List.of(new Cents(5)), Cents.class)).isEqualTo(balance(5, "list"));
        assertThat(migrated(Set.of("a"), Cents.class)).isEqualTo(balance(1, "set"));
        assertThat(migrated(Map.of("a", new Cents(5)), Cents.class)).isEqualTo(balance(1, "map"));
    }

    @Test
    void aStateOfTodayOrOfANewerBuildIsNotMigrated() {
        Balance plain = new Balance(BigDecimal.TEN, Optional.empty());

        assertThat(migrated(plain, Balance.class)).isEqualTo(plain);
        assertThat(migrated(new Future(BigDecimal.TEN, Optional.empty(), 0), Future.class))
                .isEqualTo(plain);
        assertThat(migrated(new Future(BigDecimal.TEN, Optional.empty(), 3), Future.class))
                .isEqualTo(plain);
        assertThat(new Build<Future>() {}.read(today.write(plain)).stars()).isEqualTo(3);
    }

    @Test
    void aMigratedStateIsWrittenWithoutItsFormerFields() {
        Balance balance = migrated(new Cents(5), Cents.class);

        assertThat(today.write(balance)).isEqualTo(today.encode(balance));
    }

    @Test
    void aStateWithFormerAndNewFieldsIsRefused() {
        assertThatThrownBy(() -> migrated(new Mixed(5, BigDecimal.TEN), Mixed.class))
                .hasMessageContainingAll("Balance.cents needs the migration", "would lose Balance.euros");
    }

    @Test
    void aStateThatNothingFitsIsRefusedWithEachReason() {
        assertThatThrownBy(() -> migrated("text", Cents.class))
                .isInstanceOf(WireException.class)
                .hasMessageContainingAll(
                        "expected record, got text",
                        "the migration from java.lang.Long does not fit",
                        "java.util.Set<java.lang.String>",
                        "add a StateMigration");
    }
}
