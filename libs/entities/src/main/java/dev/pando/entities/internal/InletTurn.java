package dev.pando.entities.internal;

import dev.pando.entities.internal.Activation.Queued;
import dev.pando.entities.internal.ShardProtocol.Value;
import dev.pando.sql.internal.entities.Changes;
import dev.pando.sql.internal.entities.Key;
import dev.pando.sql.internal.entities.Result;
import java.util.List;
import java.util.Optional;

/// Puts the batches of one outbox in another [Home] into the inboxes of their receivers, each batch once.
/// It answers with its row. [OutboxTurn] has the design note.
final class InletTurn extends FencedTurn {

    static final String KIND = "%inlet";

    InletTurn(Home home, Activation activation, Result.Acquired hold, List<Queued> batches) {
        super(home, activation, hold, batches);
    }

    @Override
    void work() {
        var _ = loadInternal(false);
        for (Queued batch : requests) {
            long sequence = batch.invoke().id().number();
            // The row in memory may be stale, but never ahead of the stored one. The commit checks the token.
            if (sequence > Batch.read(activation.state).sequence()) {
                List<Changes.Message> messages =
                        batch.invoke().requests().stream().map(this::open).toList();
                commitInternal(Batch.closed(sequence).write(), List.of(), messages);
                messages.stream().map(Changes.Message::receiver).distinct().forEach(home.shards()::wake);
            }
            reply(new Value(Batch.read(activation.state).write()));
        }
    }

    private Changes.Message open(byte[] bytes) {
        Envelope envelope = Envelope.read(bytes);
        Key receiver = home.runtime().kinds().keyOf(envelope.kind(), envelope.id());
        return new Changes.Message(receiver, Optional.of(envelope.sender()), envelope.payload());
    }
}
