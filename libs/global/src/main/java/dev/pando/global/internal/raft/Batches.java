package dev.pando.global.internal.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;

/// Splits lists into batches, each of which fits into one message.
public final class Batches {

    /// The most elements of a batch.
    public static final int COUNT = 500;

    /// The most bytes of a batch, unless it has a single element.
    public static final int BYTES = 1 << 20;

    private Batches() {}

    /// Preserves the order. An empty list yields one empty batch.
    public static <T> List<List<T>> of(List<T> things, ToIntFunction<T> bytesOf) {
        List<List<T>> batches = new ArrayList<>();
        int from = 0;
        long bytes = 0;
        for (int i = 0; i < things.size(); i++) {
            int next = bytesOf.applyAsInt(things.get(i));
            if (i - from == COUNT || (i > from && bytes + next > BYTES)) {
                batches.add(things.subList(from, i));
                from = i;
                bytes = 0;
            }
            bytes += next;
        }
        batches.add(things.subList(from, things.size()));
        return batches;
    }
}
