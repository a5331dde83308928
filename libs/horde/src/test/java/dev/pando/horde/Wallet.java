package dev.pando.horde;

import dev.pando.core.Call;
import dev.pando.core.Cast;
import dev.pando.core.Durability;
import dev.pando.core.DurableServer;
import dev.pando.core.ExitReason;
import dev.pando.core.From;
import dev.pando.core.Name;
import dev.pando.core.Node;
import dev.pando.core.Pid;
import dev.pando.core.Self;
import dev.pando.core.StateStore;
import dev.pando.core.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// A durable server with each way to change its state and to answer. An answer is the number of coins.
record Wallet(String id, int answersMax) implements DurableServer<Wallet.Message, Wallet.State> {

    sealed interface Message {}

    record Add(int coin) implements Message, Call<Integer> {}

    /// The handler takes this long.
    record AddSlowly(int coin, Duration time) implements Message, Call<Integer> {}

    /// Another process answers after this time.
    record AddByWorker(int coin, Duration time) implements Message, Call<Integer> {}

    /// Another process answers at once, and then the handler throws.
    record AddAndFail(int coin) implements Message, Call<Integer> {}

    /// Another process answers while the handler runs, and the server stops.
    record AddAndStop(int coin) implements Message, Call<Integer> {}

    /// The server stops without an answer.
    record AddAndLeave(int coin) implements Message, Call<Integer> {}

    /// Has another process count the run, and then makes a call that fails.
    record CallNobody(Pid counter) implements Message, Call<Integer> {}

    record DeleteOwnState() implements Message, Call<Boolean> {}

    /// Changes nothing at first. A later callback adds the coin, and a worker answers after that.
    record AddLater(int coin) implements Message, Call<Integer> {}

    record Continue(int coin, From<Integer> from) implements Message, Cast {}

    record AddInPlace(int coin) implements Message, Call<Integer> {}

    record Drop(int coin) implements Message, Cast {}

    /// Makes the list one that can be changed in place.
    record Clear() implements Message, Call<Void> {}

    record Read() implements Message, Call<State> {}

    /// Throws after this time.
    record Fail(Duration time) implements Message, Call<Integer> {}

    /// @param serial drawn by `init`
    /// @param starts counted by `restore` if the id is `counting`
    record State(long serial, int starts, List<Integer> coins) {

        State with(int coin) {
            return new State(
                    serial,
                    starts,
                    Stream.concat(coins.stream(), Stream.of(coin)).toList());
        }
    }

    Wallet(String id) {
        this(id, Durability.of(id).answersMax());
    }

    @Override
    public Durability durability() {
        return Durability.of(id).answersMax(answersMax);
    }

    @Override
    public State init() {
        return new State(Self.node().host().entropy().random().nextLong(), 1, List.of());
    }

    @Override
    public State restore(State stored) {
        return id.equals("counting") ? new State(stored.serial(), stored.starts() + 1, stored.coins()) : stored;
    }

    @Override
    public Step<State> handle(Message message, State state) {
        int more = state.coins().size() + 1;
        return switch (message) {
            case Add add -> Step.reply(add, more, state.with(add.coin()));
            case AddSlowly add -> {
                Self.sleep(add.time());
                yield Step.reply(add, more, state.with(add.coin()));
            }
            case AddByWorker add -> {
                answerByWorker(Self.from(add), more, add.time());
                yield Step.noReply(state.with(add.coin()));
            }
            case AddAndFail add -> {
                answerByWorker(Self.from(add), more, Duration.ZERO);
                Self.sleep(Duration.ofMillis(10));
                throw new IllegalStateException("as the test wants it");
            }
            case AddAndStop add -> {
                answerByWorker(Self.from(add), more, Duration.ZERO);
                Self.sleep(Duration.ofMillis(10));
                yield Step.stop(ExitReason.normal(), state.with(add.coin()));
            }
            case AddAndLeave add -> Step.stop(ExitReason.normal(), state.with(add.coin()));
            case CallNobody call -> {
                Self.cast(call.counter(), new Drop(1));
                yield Step.reply(call, Self.call(new Name("nobody"), new Add(1)), state);
            }
            case DeleteOwnState delete ->
                Step.reply(delete, Self.resource(StateStore.class).delete(id, Node.CALL), state);
            case AddLater add -> {
                Self.cast(Self.pid(), new Continue(add.coin(), Self.from(add)));
                yield Step.noReply(state);
            }
            case Continue(int coin, From<Integer> from) -> {
                answerByWorker(from, more, Duration.ofSeconds(2));
                yield Step.noReply(state.with(coin));
            }
            case AddInPlace add -> {
                state.coins().add(add.coin());
                yield Step.reply(add, more, state);
            }
            case Drop(int coin) -> {
                if (coin < 0) {
                    throw new IllegalArgumentException(coin + " is no coin");
                }
                yield Step.noReply(state.with(coin));
            }
            case Clear clear -> Step.reply(clear, new State(state.serial(), state.starts(), new ArrayList<>()));
            case Read read -> Step.reply(read, state, new State(state.serial(), state.starts(), state.coins()));
            case Fail(Duration time) -> {
                Self.sleep(time);
                throw new IllegalStateException("as the test wants it");
            }
        };
    }

    private static void answerByWorker(From<Integer> from, int answer, Duration after) {
        Self.spawn(() -> {
            Self.sleep(after);
            from.reply(answer);
        });
    }
}
