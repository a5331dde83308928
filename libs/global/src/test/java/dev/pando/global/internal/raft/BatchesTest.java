package dev.pando.global.internal.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.core.NodeName;
import dev.pando.global.GlobalRegistry;
import dev.pando.global.internal.raft.RaftFrame.Entry;
import dev.pando.global.internal.raft.RaftFrame.Operation;
import io.microraft.model.log.LogEntry;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;

class BatchesTest {

    @Property(tries = 200)
    void allIsThereInOrderInBatchesThatFitAMessage(
            @ForAll @Size(max = 50) List<@IntRange(max = 2 * Batches.BYTES) Integer> sizes) {
        List<List<Integer>> batches = Batches.of(sizes, size -> size);

        assertThat(batches.stream().flatMap(List::stream).toList()).isEqualTo(sizes);
        assertThat(batches)
                .allSatisfy(batch -> assertThat(batch.size() <= 1
                                || batch.stream().mapToLong(size -> size).sum() <= Batches.BYTES)
                        .isTrue());
    }

    @Test
    void manySmallThingsGoInSeveralBatches() {
        assertThat(Batches.of(IntStream.range(0, 1_200).boxed().toList(), _ -> 1))
                .extracting(List::size)
                .containsExactly(500, 500, 200);
    }

    /// A follower that lacks more than fits a message would never catch up.
    @Test
    void aFollowerIsSentTheFirstOfTheEntriesThatItLacks() {
        List<LogEntry> lacking = LongStream.rangeClosed(1, 1_000)
                .mapToObj(index -> RaftModels.logEntry(
                        new Entry(index, 1, new Operation.Carried(new Encoded(new byte[GlobalRegistry.BYTES_MAX])))))
                .toList();

        RaftFrame frame = RaftModels.frame(RaftModels.MAKE
                .createAppendEntriesRequestBuilder()
                .setSender(RaftVoter.founder(NodeName.of("alpha")))
                .setLogEntries(lacking)
                .build());

        assertThat(((RaftFrame.AppendEntries) frame).entries())
                .extracting(Entry::index)
                .isEqualTo(LongStream.rangeClosed(1, 16).boxed().toList());
    }
}
