package dev.pando.entities.internal.region;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.sql.internal.entities.Item;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class BatchTest {

    @Test
    void keepsItsStoredForm() {
        assertThat(HexFormat.of().formatHex(new Batch(5, List.of(3L), List.of(new byte[] {8})).write()))
                .isEqualTo("01" + "0000000000000005" + "0000000000000003" + "0000000108");
    }

    @Test
    void aRestoredOutboxDoesNotReuseTheSequenceNumberOfAnotherBatch() {
        List<Item> inbox = List.of(new Item(1, Item.Type.MESSAGE, "", Instant.EPOCH, new byte[0], 0, ""));
        Random random = new Random(1);
        Batch backup = Batch.closed(5);

        assertThat(backup.next(inbox, random).sequence())
                .isGreaterThan(backup.sequence())
                .isNotEqualTo(backup.next(inbox, random).sequence());
    }
}
