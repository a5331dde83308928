package dev.pando.entities.internal.commit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.sql.internal.entities.Changes;
import dev.pando.sql.internal.entities.Key;
import dev.pando.sql.internal.entities.Operation;
import dev.pando.sql.internal.entities.Result;
import dev.pando.sql.internal.entities.Write;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class CommitQueuesTest {

    private final CommitQueues queues = new CommitQueues();
    private long nanos;

    @Test
    void theWritesToALockedTableGetOneLockWaitBeforeThoseOfAnotherKind() {
        List.of("Locked", "Locked", "Locked", "Busy", "Busy").forEach(this::addBlockedWrite);
        for (int i = 0; i < 6; i++) {
            loseTurn(take(Stage.RETRY));
        }

        CommitQueues.Batch first = take(Stage.LOCK_WAIT);
        loseTurn(first);

        assertThat(List.of(first, take(Stage.LOCK_WAIT), take(Stage.LOCK_WAIT), take(Stage.LOCK_WAIT)))
                .extracting(batch -> batch.source().kind())
                .containsExactly("Locked", "Busy", "Busy", "Locked");
    }

    private void addBlockedWrite(String kind) {
        var changes =
                new Changes(Optional.empty(), List.of(), false, List.of(), List.of(), List.of(), List.of(), List.of());
        var commit = new Operation.Commit(new Key(0, kind, "id " + nanos), 1, changes);
        var write = new Submission(commit, List.of((Write.Code) _ -> {}), null, nanos, () -> {});
        write.blocked = true;
        queues.add(write, true);
        loseTurn(take(Stage.ALONE));
    }

    private CommitQueues.Batch take(Stage stage) {
        return queues.take(Stage.LANES.indexOf(stage));
    }

    private void loseTurn(CommitQueues.Batch batch) {
        long start = nanos;
        nanos += batch.lockTimeout().toNanos();
        assertThat(queues.retry(batch, new Result.Locked(), start, nanos)).isTrue();
    }
}
