package dev.pando.compat.cluster;

import dev.pando.core.Call;
import dev.pando.core.Durability;
import dev.pando.core.DurableServer;
import dev.pando.core.NodeName;
import dev.pando.core.Self;
import dev.pando.core.Step;
import java.util.List;
import java.util.stream.Stream;

/// A durable server that lists what was posted to it, so that a lost or repeated request shows.
record Account(String id) implements DurableServer<Account.Message, Account.Postings> {

    sealed interface Message {}

    /// Answered with the number of postings.
    record Post(String text) implements Message, Call<Integer> {}

    record Read() implements Message, Call<Postings> {}

    record Where() implements Message, Call<NodeName> {}

    record Postings(List<String> all) {}

    @Override
    public Durability durability() {
        return Durability.of("account/" + id);
    }

    @Override
    public Postings init() {
        return new Postings(List.of());
    }

    @Override
    public Step<Postings> handle(Message message, Postings state) {
        return switch (message) {
            case Post post -> {
                Postings next = new Postings(Stream.concat(state.all().stream(), Stream.of(post.text()))
                        .toList());
                yield Step.reply(post, next.all().size(), next);
            }
            case Read read -> Step.reply(read, state, state);
            case Where where -> Step.reply(where, Self.node().name(), state);
        };
    }
}
