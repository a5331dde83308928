package dev.pando.proof.simulate;

import dev.pando.cluster.topics.Topic;
import dev.pando.cluster.topics.Topics;
import dev.pando.core.Call;
import dev.pando.core.Cast;
import dev.pando.core.From;
import dev.pando.core.GenServer;
import dev.pando.core.Handoff;
import dev.pando.core.Notice;
import dev.pando.core.ProcessBody;
import dev.pando.core.Self;
import dev.pando.core.Signal;
import dev.pando.core.Step;
import java.time.Duration;

/// A worker that counts its messages, whose times and sizes [LimitCrossings] draws.
record LimitProbe(String id)
        implements GenServer<LimitProbe.Message, LimitProbe.State>, Handoff.AsIs<LimitProbe.State> {

    static final int BACKLOG_MAX = 20;

    sealed interface Message {}

    record Count() implements Message, Call<Integer> {}

    record ReplyLater(Duration time, boolean isLinked) implements Message, Call<Boolean> {}

    record Fetch(int bytes) implements Message, Call<String> {}

    record Block(Duration time) implements Message, Cast {}

    record Grow(int bytes) implements Message, Cast {}

    record Result(Duration time) implements Notice {}

    record State(int count, String ballast) {}

    static Topic<Block> topic(String id) {
        return Self.resource(Topics.class).topic(id, Block.class).backlogMax(BACKLOG_MAX);
    }

    @Override
    public State init() {
        return restore(new State(0, ""), 1);
    }

    @Override
    public State restore(State state, int version) {
        topic(id).subscribe(Self.pid());
        return state;
    }

    @Override
    public Step<State> handle(Message message, State state) {
        var next = new State(state.count() + 1, state.ballast());
        return switch (message) {
            case Count count -> Step.reply(count, state.count(), state);
            case Fetch fetch -> Step.reply(fetch, "x".repeat(fetch.bytes()), next);
            case Grow(int bytes) -> Step.noReply(new State(next.count(), "x".repeat(bytes)));
            case Block(Duration time) -> {
                Self.sleep(time);
                yield Step.noReply(next);
            }
            case ReplyLater later -> {
                From<Boolean> caller = Self.from(later);
                ProcessBody work = () -> {
                    Self.sleep(later.time());
                    caller.reply(true);
                };
                var _ = later.isLinked() ? Self.spawnLink(work) : Self.node().spawn(work);
                yield Step.noReply(next);
            }
        };
    }

    @Override
    public Step<State> handleInfo(Signal signal, State state) {
        return signal instanceof Result(Duration time) ? handle(new Block(time), state) : Step.noReply(state);
    }
}
