package dev.pando.entities.internal.turn;

import dev.pando.Erasure;
import dev.pando.core.StateStoreException;
import dev.pando.entities.internal.base.Problems;
import dev.pando.entities.internal.base.ShardProtocol.ErasureStep;
import dev.pando.entities.internal.base.StoredValues;
import dev.pando.entities.internal.commit.Abort;
import dev.pando.sql.internal.entities.Changes;
import dev.pando.sql.internal.entities.EntitySnapshot;
import dev.pando.sql.internal.entities.Item;
import dev.pando.sql.internal.entities.Operation;
import dev.pando.sql.internal.entities.Settlement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/*
 * Problem.   The caller must learn of each dropped message and job, even if the answer to the commit is lost.
 * Approach.  The turn reads the items first, and deletes them by their numbers. So the list is an ordinary answer,
 *            which the same commit records. A message that arrives in between is a later request. A job that ends
 *            in between has become a message under a known sender, which the commit deletes too.
 * Invariant. No message or job is dropped unless the recorded answer lists it.
 */
/// Makes one step of an erasure the pending changes of a turn that has no others.
record Eraser(FencedTurn turn, WorkingCopy entity) {

    private static final EntitySnapshot.Limits STEP =
            new EntitySnapshot.Limits(false, 1000, StoredValues.CLASS_BYTES_MAX);

    ErasureStep prepare() {
        EntitySnapshot stored = read();
        turn.noteErased();
        List<Erasure.Dropped> dropped = new ArrayList<>();
        List<String> outcomeSenders = new ArrayList<>();
        for (EntitySnapshot.Entry entry : stored.items()) {
            Item item = entry.item();
            if (item.type() != Item.Type.TIMER) {
                entity.pending().settled.add(new Settlement.Done(item.number()));
                dropped.add(new Erasure.Dropped(
                        StoredValues.typeOf(entry), item.name(), StoredValues.classOf(item.payload())));
            }
            if (entry.isJob()) {
                outcomeSenders.add(Operation.Finish.sender(entry.queue(), item));
            }
        }
        entity.pending().erasure = Optional.of(new Changes.Erasure(outcomeSenders, IdempotentAnswers.ERASED));
        entity.header().omitAnswers(Instant.MAX);
        turn.environment.problems().clear(Problems.Type.FAILING, turn.key);
        return new ErasureStep(new Erasure(entity.delete(), dropped), !stored.truncated());
    }

    private EntitySnapshot read() {
        try {
            return turn.context.database().store().snapshot(turn.key, STEP);
        } catch (StateStoreException e) {
            throw new FencedTurn.Aborted(new Abort.NotRun("its items cannot be read: " + e.getMessage()));
        }
    }
}
