package dev.pando.entities.internal;

import dev.pando.sql.internal.entities.Item;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The row of an outbox or an inlet: the sequence number of the last batch of messages between them. An outbox also
/// keeps that batch until it is acknowledged. Its bytes are a stored format.
///
/// @param items the numbers of the items that the envelopes were copied from
record Batch(long sequence, List<Long> items, List<byte[]> envelopes) {

    private static final byte FORMAT = 1;

    /// A batch that has been delivered.
    static Batch closed(long sequence) {
        return new Batch(sequence, List.of(), List.of());
    }

    /// @param state of an [Activation]
    static Batch read(@Nullable Object state) {
        if (state == null) {
            return closed(0);
        }
        ByteBuffer in = Envelope.open((byte[]) state, FORMAT);
        var batch = new Batch(in.getLong(), new ArrayList<>(), new ArrayList<>());
        while (in.hasRemaining()) {
            batch.items.add(in.getLong());
            batch.envelopes.add(Envelope.take(in));
        }
        return batch;
    }

    byte[] write() {
        ByteBuffer out = ByteBuffer.allocate(1
                + Long.BYTES * (1 + items.size())
                + envelopes.stream().mapToInt(Envelope::sizeOf).sum());
        out.put(FORMAT).putLong(sequence);
        for (int i = 0; i < items.size(); i++) {
            Envelope.put(out.putLong(items.get(i)), envelopes.get(i));
        }
        return out.array();
    }

    boolean isClosed() {
        return items.isEmpty();
    }

    /// The following batch, with the first items of an inbox.
    ///
    /// Its number is at least the time in microseconds. So an outbox whose database was restored from a backup, or
    /// created anew, still continues above the numbers that its inlet has seen.
    Batch next(List<Item> inbox, Instant now) {
        long number = Math.max(sequence + 1, ChronoUnit.MICROS.between(Instant.EPOCH, now));
        var next = new Batch(number, new ArrayList<>(), new ArrayList<>());
        long bytes = 0;
        for (int i = 0; i < inbox.size() && bytes < Payloads.BYTES_MAX; i++) {
            next.items.add(inbox.get(i).number());
            next.envelopes.add(inbox.get(i).payload());
            bytes += inbox.get(i).payload().length;
        }
        return next;
    }
}
