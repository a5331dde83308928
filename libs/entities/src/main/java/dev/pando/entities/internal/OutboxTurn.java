package dev.pando.entities.internal;

import dev.pando.entities.internal.ShardProtocol.Answer;
import dev.pando.entities.internal.ShardProtocol.Invoke;
import dev.pando.entities.internal.ShardProtocol.Mode;
import dev.pando.entities.internal.ShardProtocol.RequestId;
import dev.pando.entities.internal.ShardProtocol.Unavailable;
import dev.pando.entities.internal.ShardProtocol.Value;
import dev.pando.sql.internal.entities.Changes;
import dev.pando.sql.internal.entities.Item;
import dev.pando.sql.internal.entities.Key;
import dev.pando.sql.internal.entities.Result;
import dev.pando.sql.internal.entities.Settlement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/*
 * Problem.   No transaction spans two homes, so a message between them is sent again until it is acknowledged. The
 *            receiver must detect the duplicates, also after a partition of weeks, without a record for each sender.
 * Approach.  Each shard has one outbox for each other home, and that home has one inlet for it. Both are rows with
 *            turns, as entities are. A sender commits its message to the outbox's inbox. The outbox copies the first
 *            messages into a numbered batch, commits it, and sends it. The inlet commits the number together with the
 *            messages in their receivers' inboxes, and ignores a number that it has seen.
 * Invariant. A batch never changes once it is committed, and the next one begins only after its acknowledgement. Its
 *            items stay in the inbox until then, so the poller finds an outbox that has work.
 *            So an inlet is ahead of its outbox only if the outbox's database was restored or replaced. The inlet has
 *            then ignored the batch, and the outbox sends it again under a higher number.
 */

/// Delivers one batch of a shard's messages to another [Home].
final class OutboxTurn extends FencedTurn {

    /// The escaped name of a user's kind never begins like this.
    static final String KIND = "%outbox";

    private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

    OutboxTurn(Home home, Activation activation, Result.Acquired hold) {
        super(home, activation, hold, List.of());
    }

    /// What a sender commits for a receiver in another home.
    ///
    /// All items of an outbox have one name. So postponing the first holds back the others, and the store takes the
    /// backlog of a partition out of the poller's way.
    static Changes.Message message(Address from, Address to, byte[] payload) {
        int shard = from.key().shard();
        var envelope = new Envelope(to.key().kind(), to.key().id(), from.asRemoteSender(), payload);
        return new Changes.Message(new Key(shard, KIND, id(to.region(), shard)), Optional.of(KIND), envelope.write());
    }

    private static String id(String otherRegion, int shard) {
        return StoredText.escape(otherRegion) + "/" + shard;
    }

    @Override
    void work() {
        List<Item> inbox = loadInternal(true);
        if (inbox.isEmpty()) {
            return;
        }
        Batch batch = Batch.read(activation.state);
        if (batch.isClosed()) {
            batch = batch.next(inbox, random());
            commitInternal(batch.write(), List.of(), List.of());
        }
        String region = StoredText.unescape(key.id().substring(0, key.id().indexOf('/')));
        Answer answer = send(batch, region);
        if (answer instanceof Value(byte[] inlet)) {
            acknowledged(batch, Batch.read(inlet).sequence(), region);
            leftItems = true;
        } else {
            String cause = answer instanceof Unavailable unavailable ? unavailable.cause() : answer.toString();
            home.runtime().gateways().undelivered(region, cause);
            Item first = inbox.getFirst();
            var later = new Settlement.Postponed(
                    first.number(), first.attempts(), home.now().plus(RETRY_INTERVAL));
            commitInternal(null, List.of(later), List.of());
        }
    }

    /// @param received the number of the inlet's last batch
    private void acknowledged(Batch batch, long received, String region) {
        if (received > batch.sequence()) {
            commitInternal(batch.after(received).write(), List.of(), List.of());
            home.runtime().gateways().restored(home.region(), region);
        } else {
            List<Settlement> done =
                    batch.items().stream().<Settlement>map(Settlement.Done::new).toList();
            commitInternal(Batch.closed(batch.sequence()).write(), done, List.of());
        }
    }

    private Answer send(Batch batch, String region) {
        EntityRuntime runtime = home.runtime();
        var invoke = new Invoke(
                runtime.kinds().keyOf(InletTurn.KIND, id(home.region(), key.shard())),
                Mode.ONE_WAY,
                batch.envelopes(),
                new RequestId(0, batch.sequence(), 0, false),
                Optional.empty(),
                List.of(),
                ATTEMPT_TIMEOUT.toNanos());
        return Route.attempt(runtime, region, invoke, random().nextInt());
    }

    private RandomGenerator random() {
        return home.runtime().node().host().entropy().random();
    }
}
