package dev.pando.entities.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pando.entities.internal.base.Address;
import dev.pando.entities.internal.base.EntityId;
import dev.pando.entities.internal.base.Envelope;
import dev.pando.entities.internal.base.Kinds;
import dev.pando.moved.Cart;
import dev.pando.sql.internal.entities.Changes;
import dev.pando.sql.internal.entities.Key;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/// The parts of the format "entities 1" that the runtime writes. A change of a literal here needs a migration.
final class StoredFormatTest {

    record Tenant(String name, UUID id) {}

    record Seat(Tenant tenant, String row, long number, LocalDate date, DayOfWeek day, boolean reserved) {}

    record Priced(double price) {}

    private static final String AWKWARD = "/%0a\0\n\ud800\udc00é ";

    @Test
    void idsAndShardsKeepTheirStoredForm() {
        var seat =
                new Seat(new Tenant("a/b", new UUID(1, 2)), "5%", -7, LocalDate.of(2026, 1, 2), DayOfWeek.MONDAY, true);

        assertThat(new EntityId(Seat.class).write(seat))
                .isEqualTo("a%002fb/00000000-0000-0001-0000-000000000002/5%0025/-7/2026-01-02/MONDAY/true");
        assertThat(new Kinds(Cart.class, List.of()).addressOf(new Cart("ada")).key())
                .isEqualTo(new Key(368, "Cart", "ada"));
    }

    @Test
    void messagesBetweenRegionsKeepTheirStoredForm() {
        var from = new Address("eu", new Key(7, "Cart", "ada"));
        Changes.Message message =
                Envelope.toOutbox(from, new Address("u/s", new Key(1, "C", "b")), new byte[] {9}, "t/1");
        byte[] envelope = new Envelope("C", "b", "s", new byte[] {9}, "").write();

        assertThat(message.receiver()).isEqualTo(new Key(7, "%outbox", "u%002fs/7"));
        assertThat(Envelope.read(message.payload()).sender())
                .isEqualTo("an entity in eu #c60b59a2ab882459dcce2f4a62c3ad57");
        assertThat(Envelope.read(message.payload()).trace()).isEqualTo("t/1");
        assertThat(Envelope.read(envelope).trace()).isEmpty();
        assertThat(HexFormat.of().formatHex(envelope))
                .isEqualTo("01" + "0000000143" + "0000000162" + "0000000173" + "0000000109");
    }

    @Test
    void everyIdIsReadBackAndIsSafeForADatabase() {
        EntityId ids = new EntityId(Seat.class);
        Random random = new Random(1);
        for (int i = 0; i < 5000; i++) {
            var tenant = new Tenant(text(random), new UUID(random.nextLong(), random.nextLong()));
            LocalDate date = LocalDate.ofEpochDay(random.nextInt());
            var seat = new Seat(tenant, text(random), random.nextLong(), date, date.getDayOfWeek(), i % 2 == 0);

            String id = ids.write(seat);

            assertThat(ids.read(id)).isEqualTo(seat);
            assertThat(id.codePoints())
                    .noneMatch(
                            point -> Character.isISOControl(point) || Character.getType(point) == Character.SURROGATE);
        }
    }

    private static String text(Random random) {
        StringBuilder text = new StringBuilder();
        random.ints(random.nextInt(6), 0, AWKWARD.length()).forEach(i -> text.append(AWKWARD.charAt(i)));
        return text.toString();
    }

    @Test
    void anInvalidIdIsRefusedWithItsRemedy() {
        assertThatThrownBy(() -> new EntityId(Priced.class)).hasMessageContainingAll("'price'", "Use String");
        assertThatThrownBy(() -> new EntityId(Cart.class).write(new Cart("é".repeat(401))))
                .hasMessageContainingAll("800 bytes", "shorter");
        assertThatThrownBy(() -> new EntityId(Cart.class).read("two/parts")).hasMessageContaining("former components");
    }
}
