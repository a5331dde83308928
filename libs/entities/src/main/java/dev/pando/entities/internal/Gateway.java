package dev.pando.entities.internal;

import dev.pando.core.Call;
import dev.pando.core.From;
import dev.pando.core.GenServer;
import dev.pando.core.Name;
import dev.pando.core.RemoteName;
import dev.pando.core.Self;
import dev.pando.core.Step;
import dev.pando.entities.internal.ShardProtocol.Answer;
import dev.pando.entities.internal.ShardProtocol.Invoke;
import dev.pando.sql.internal.entities.Key;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// The entrance to a regional [Home] for the nodes elsewhere, which know neither its shards nor its database. Each
/// node of the region runs one. It never blocks: each request gets a process.
record Gateway(Home home) implements GenServer<Gateway.Message, Boolean> {

    static final Name NAME = new Name("entities.gateway");

    private static final Duration PEER_TIMEOUT = Duration.ofSeconds(1);

    sealed interface Message {}

    /// One attempt of a request. The caller retries.
    record Forward(Invoke invoke) implements Message, Call<Answer> {}

    record Query(HomeQuery query) implements Message, Call<HomeQuery.Result> {}

    /// Asks for [Stores#regionalDatabaseId].
    record DatabaseId() implements Message, Call<Optional<String>> {}

    /// Two databases in one region would give each entity two states, and no fencing token would notice it.
    ///
    /// @throws IllegalStateException if a running node of the region stores its entities elsewhere
    static void checkDatabase(Home home) {
        Optional<String> own = home.runtime().regionalDatabaseId();
        List<RemoteName> peers = home.peers().stream().map(NAME::on).toList();
        Self.multiCall(peers, new DatabaseId(), PEER_TIMEOUT).replies().forEach((peer, theirs) -> {
            if (!theirs.equals(own)) {
                throw new IllegalStateException("the node " + ((RemoteName) peer).node() + " stores " + home + " in "
                        + (theirs.isEmpty()
                                ? "the shared database"
                                : own.isEmpty() ? "a regional database" : "another database")
                        + ". Give all nodes of a region the same regionalDatabase, or none");
            }
        });
    }

    @Override
    public Boolean init() {
        return true;
    }

    @Override
    public Step<Boolean> handle(Message message, Boolean state) {
        switch (message) {
            case Forward forward -> answerLater(Self.from(forward), () -> forward(forward.invoke()));
            case Query query ->
                answerLater(Self.from(query), () -> query.query().runOn(home));
            case DatabaseId question -> Self.from(question).reply(home.runtime().regionalDatabaseId());
        }
        return Step.noReply(state);
    }

    private static <R> void answerLater(From<R> from, Supplier<R> answer) {
        var _ = Self.spawn(() -> from.reply(answer.get()));
    }

    /// The caller's home may have another number of shards.
    private Answer forward(Invoke invoke) {
        Key key = home.runtime().kinds().keyOf(invoke.key().kind(), invoke.key().id());
        return Route.attempt(home.runtime(), home.region(), invoke.with(key, invoke.timeoutNanos()), 0);
    }
}
