package dev.pando.entities.internal.turn;

import dev.pando.entities.internal.base.Origin;
import dev.pando.entities.internal.turn.Handler.Handled;
import dev.pando.sql.internal.entities.Item;
import dev.pando.sql.internal.entities.Key;
import dev.pando.sql.internal.entities.Operation;
import dev.pando.sql.internal.entities.Result;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Hands an [OfferedOutcome] to the entity's handler, as the first work of a turn.
final class OutcomeDelivery {

    private final FencedTurn turn;
    private final WorkingCopy entity;
    private final OfferedOutcome offer;
    private final Operation.Finish finish;
    private final Handler handler;

    private boolean stored;
    private Optional<Item> peeked = Optional.empty();

    OutcomeDelivery(FencedTurn turn, WorkingCopy entity, OfferedOutcome offer) {
        this.turn = turn;
        this.entity = entity;
        this.offer = offer;
        this.finish = new Operation.Finish(offer.job, Optional.of(offer.payload), List.of(turn.key));
        this.handler = entity.handler(
                offer.payload, new Origin(Origin.Way.MESSAGE, offer.job.item().trace(), 0));
    }

    /// @param afterEach see [InboxDelivery#deliver]
    void deliver(Runnable afterEach) {
        RecentFailures failures = turn.activation.failures();
        if (failures.isIsolated() || failures.holdsInbox(turn.environment.nanos())) {
            return;
        }
        var evaluated = new WorkingCopy.Evaluated(handler, entity.evaluate(handler, List.of(), this::store));
        if (!stored
                && evaluated.ending() instanceof UserProcess.Returned<Handled>(Handled handled)
                && !entity.needsOwnCommit(handled)) {
            entity.commitOutcome(offer, evaluated);
            return;
        }

        store();
        Result.Loaded inbox = peeked.map(InboxDelivery::inboxOf).orElseGet(this::load);
        inbox.inbox().forEach(turn::noteSeen);
        var delivery = new InboxDelivery(turn, entity);
        InboxOrder.merge(inbox).stream().findFirst().filter(this::isOutcome).ifPresent(message -> {
            handler.storedAs(message);
            delivery.reuse(evaluated);
        });
        delivery.deliver(inbox, afterEach);
    }

    private void store() {
        if (!stored) {
            if (turn.executeUnguarded(finish) instanceof Result.Peeked(Map<Key, Item> messages)) {
                peeked = Optional.ofNullable(messages.get(turn.key));
                peeked.filter(this::isOutcome).ifPresent(handler::storedAs);
            }
            stored = true;
            offer.confirm();
        }
    }

    private Result.Loaded load() {
        turn.activation.failures().loading(turn.environment.now());
        return (Result.Loaded) turn.execute(new Operation.Load(turn.key, turn.token(), false, true, List.of()));
    }

    /// Another run of the job may have stored another result.
    private boolean isOutcome(Item item) {
        return item.type() == Item.Type.MESSAGE
                && item.name().equals(finish.sender())
                && Arrays.equals(item.payload(), offer.payload);
    }
}
