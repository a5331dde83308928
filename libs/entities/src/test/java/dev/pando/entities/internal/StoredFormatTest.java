package dev.pando.entities.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pando.entities.internal.ShardProtocol.RequestId;
import dev.pando.entities.internal.ShardProtocol.Value;
import dev.pando.moved.Cart;
import dev.pando.sql.internal.entities.Changes;
import dev.pando.sql.internal.entities.Item;
import dev.pando.sql.internal.entities.Key;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/// The parts of the format "entities 1" that the runtime writes. A change of a literal here needs a migration.
final class StoredFormatTest {

    record Tenant(String name, UUID id) {}

    record Seat(Tenant tenant, String row, long number, LocalDate date, DayOfWeek day, boolean reserved) {}

    record Priced(double price) {}

    private static final String AWKWARD = "/%0a\0\n\ud800\udc00é ";

    @Test
    void idsShardsAndHeadersKeepTheirStoredForm() {
        var seat =
                new Seat(new Tenant("a/b", new UUID(1, 2)), "5%", -7, LocalDate.of(2026, 1, 2), DayOfWeek.MONDAY, true);
        Header header = new Header();
        header.record(new RequestId(1, 3, 2, false), 3, new Value(new byte[] {9}), Instant.ofEpochMilli(4));

        assertThat(new EntityId(Seat.class).write(seat))
                .isEqualTo("a%002fb/00000000-0000-0001-0000-000000000002/5%0025/-7/2026-01-02/MONDAY/true");
        assertThat(new Kinds(new Settings(List.of(Cart.class)))
                        .addressOf(new Cart("ada"))
                        .key())
                .isEqualTo(new Key(368, "Cart", "ada"));
        assertThat(HexFormat.of().formatHex(header.write()))
                .isEqualTo("0100" + "0000000000000000" + "0000000000000001" + "0000000000000002" + "0000000000000004"
                        + "00000001" + "0000000000000003" + "00000002" + "0009");
    }

    @Test
    void messagesBetweenRegionsKeepTheirStoredForm() {
        var from = new Address("eu", new Key(7, "Cart", "ada"));
        Changes.Message message = OutboxTurn.message(from, new Address("u/s", new Key(1, "C", "b")), new byte[] {9});
        byte[] envelope = new Envelope("C", "b", "s", new byte[] {9}).write();

        assertThat(message.receiver()).isEqualTo(new Key(7, "%outbox", "u%002fs/7"));
        assertThat(Envelope.read(message.payload()).sender())
                .isEqualTo("an entity in eu #c60b59a2ab882459dcce2f4a62c3ad57");
        assertThat(HexFormat.of().formatHex(envelope))
                .isEqualTo("01" + "0000000143" + "0000000162" + "0000000173" + "0000000109");
        assertThat(HexFormat.of().formatHex(new Batch(5, List.of(3L), List.of(new byte[] {8})).write()))
                .isEqualTo("01" + "0000000000000005" + "0000000000000003" + "0000000108");
    }

    @Test
    void aRestoredOutboxDoesNotReuseTheSequenceNumberOfAnotherBatch() {
        List<Item> inbox = List.of(new Item(1, Item.Type.MESSAGE, "", Instant.EPOCH, new byte[0], 0));
        Random random = new Random(1);
        Batch backup = Batch.closed(5);

        assertThat(backup.next(inbox, random).sequence())
                .isGreaterThan(backup.sequence())
                .isNotEqualTo(backup.next(inbox, random).sequence());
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

    @Test
    void aRecordedRequestIsNeverAcceptedAgainWhateverTheClockDoes() {
        Random random = new Random(2);
        Header header = new Header();
        Set<RequestId> recorded = new HashSet<>();
        for (long number = 1; number < 500; number++) {
            var id = new RequestId(random.nextInt(6), number, number - random.nextInt(5), false);
            header.record(id, number, Value.NONE, Instant.EPOCH.plus(Duration.ofMinutes(random.nextInt(200))));
            recorded.add(id);

            Header stored = Header.read(header.write());
            assertThat(recorded)
                    .allMatch(old -> old.number() < stored.lowestAccepted(old.caller())
                            || stored.outcome(old.caller(), old.number()) != null);
            header = stored;
        }
    }
}
