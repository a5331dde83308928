package dev.pando.proof.simulate;

import dev.pando.core.Call;
import dev.pando.core.Cast;
import dev.pando.core.Durability;
import dev.pando.core.DurableServer;
import dev.pando.core.ExitReason;
import dev.pando.core.From;
import dev.pando.core.Pid;
import dev.pando.core.Registration;
import dev.pando.core.Self;
import dev.pando.core.StateStore;
import dev.pando.core.Step;
import dev.pando.core.wire.WireName;
import dev.pando.horde.HordeRegistry;
import dev.pando.sql.DurableTimers;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The durable server of [SimulatedCrossing], in two builds that share their names on the wire and in the store.
///
/// An account is a list of numbers. Each request has a number of its own, and a timer enters the negated number of the
/// request that has set it.
final class CrossingAccount {

    static final String TIMERS = "accounts";

    sealed interface Message {}

    /// How a request is answered, and what it does besides.
    enum Way {
        REPLY,
        /// Another process answers, sometimes after the router's first try has timed out.
        WORKER,
        /// It sets a timer.
        TIMER,
        /// It sets a timer, has another process answer, and throws.
        THROW
    }

    record Enter(int number, Way way, Duration delay) implements Message, Call<Receipt> {}

    record Drop(int number) implements Message, Cast {}

    record Ring(int number) implements Message, Call<Void> {}

    record Read() implements Message, Call<Page> {}

    /// A worker has given an answer.
    record Answered(int number) implements Message, Cast {}

    /// @param position of the number in the account
    /// @param marked whether the later build has handled it
    record Receipt(int number, int position, boolean marked) {}

    /// An answer that a worker is to give. The next process of the server gives it if the worker has not.
    record Owed(Receipt receipt, From<Receipt> from) {}

    /// The state of the earlier build.
    ///
    /// @param serial drawn by `init`
    @WireName("crossing.State")
    record Earlier(long serial, List<Integer> numbers, List<Owed> owed) {}

    /// The state of the later build.
    ///
    /// @param marks the numbers that this build has entered by a call
    @WireName("crossing.State")
    record Later(long serial, List<Integer> numbers, List<Owed> owed, List<Integer> marks) {}

    /// The reply to a read.
    record Page(long serial, List<Integer> numbers, List<Integer> marks) {}

    /// Where the servers of a node find its registry.
    static final class Names {
        @Nullable
        HordeRegistry registry;

        static HordeRegistry here() {
            return Objects.requireNonNull(Self.resource(Names.class).registry);
        }
    }

    @WireName("crossing.Account")
    record EarlierBuild(String id) implements DurableServer<Message, Earlier> {

        @Override
        public Durability durability() {
            return CrossingAccount.durability(id);
        }

        @Override
        public Earlier init() {
            return restore(new Earlier(drawSerial(), List.of(), List.of()));
        }

        @Override
        public Earlier restore(Earlier stored) {
            return start(id, stored);
        }

        @Override
        public Step<Earlier> handle(Message message, Earlier state) throws SQLException {
            return CrossingAccount.handle(id, message, state, List.of(), false, Function.identity());
        }
    }

    @WireName("crossing.Account")
    record LaterBuild(String id) implements DurableServer<Message, Later> {

        @Override
        public Durability durability() {
            return CrossingAccount.durability(id);
        }

        @Override
        public Later init() {
            return restore(new Later(drawSerial(), List.of(), List.of(), List.of()));
        }

        @Override
        public Later restore(Later stored) {
            return join(start(id, shared(stored)), stored.marks());
        }

        @Override
        public Step<Later> handle(Message message, Later state) throws SQLException {
            List<Integer> marks = message instanceof Enter enter ? with(state.marks(), enter.number()) : state.marks();
            return CrossingAccount.handle(id, message, shared(state), marks, true, next -> join(next, marks));
        }

        private static Earlier shared(Later state) {
            return new Earlier(state.serial(), state.numbers(), state.owed());
        }

        private static Later join(Earlier shared, List<Integer> marks) {
            return new Later(shared.serial(), shared.numbers(), shared.owed(), marks);
        }
    }

    static String id(int index) {
        return "account-" + index;
    }

    /// A third of the accounts has no name, a third has it claimed by the runtime, and a third claims it itself.
    static boolean hasName(String id) {
        return kind(id) > 0;
    }

    private static int kind(String id) {
        return Integer.parseInt(id.substring(id.indexOf('-') + 1)) % 3;
    }

    private static Durability durability(String id) {
        return kind(id) == 1 ? Durability.of(id).name(Names.here().via(id)) : Durability.of(id);
    }

    private static long drawSerial() {
        return Self.node().host().entropy().random().nextLong();
    }

    private static Earlier start(String id, Earlier state) {
        if (kind(id) == 2 && Self.register(Names.here(), id) instanceof Registration.Taken) {
            throw Self.exit(ExitReason.normal());
        }
        state.owed().forEach(owed -> owed.from().reply(owed.receipt()));
        return new Earlier(state.serial(), state.numbers(), List.of());
    }

    /// @param wrap makes the build's state
    private static <S> Step<S> handle(
            String id, Message message, Earlier state, List<Integer> marks, boolean marking, Function<Earlier, S> wrap)
            throws SQLException {
        return switch (message) {
            case Enter enter -> enter(id, enter, state, marking, wrap);
            case Drop(int number) -> Step.noReply(wrap.apply(entered(state, number)));
            case Ring ring -> Step.reply(ring, wrap.apply(entered(state, -ring.number())));
            case Read read -> Step.reply(read, new Page(state.serial(), state.numbers(), marks), wrap.apply(state));
            case Answered(int number) -> {
                List<Owed> rest = state.owed().stream()
                        .filter(owed -> owed.receipt().number() != number)
                        .toList();
                yield Step.noReply(wrap.apply(new Earlier(state.serial(), state.numbers(), rest)));
            }
        };
    }

    private static <S> Step<S> enter(String id, Enter enter, Earlier state, boolean marking, Function<Earlier, S> wrap)
            throws SQLException {
        Receipt receipt = new Receipt(enter.number(), state.numbers().size(), marking);
        Earlier next = entered(state, enter.number());
        return switch (enter.way()) {
            case REPLY -> Step.reply(enter, receipt, wrap.apply(next));
            case WORKER -> {
                Owed owed = answerByWorker(new Owed(receipt, Self.from(enter)), enter.delay());
                yield Step.noReply(wrap.apply(new Earlier(next.serial(), next.numbers(), with(next.owed(), owed))));
            }
            case TIMER -> {
                setTimer(id, enter);
                yield Step.reply(enter, receipt, wrap.apply(next));
            }
            case THROW -> {
                setTimer(id, enter);
                answerByWorker(new Owed(receipt, Self.from(enter)), Duration.ZERO);
                Self.sleep(Duration.ofMillis(1));
                throw new IllegalArgumentException("request " + enter.number() + " is bad");
            }
        };
    }

    private static Owed answerByWorker(Owed owed, Duration delay) {
        Pid server = Self.pid();
        Self.spawn(() -> {
            Self.sleep(delay);
            owed.from().reply(owed.receipt());
            Self.cast(server, new Answered(owed.receipt().number()));
        });
        return owed;
    }

    private static void setTimer(String id, Enter enter) throws SQLException {
        DurableTimers.of(Self.resource(StateStore.class), TIMERS)
                .sendAfter(Self.node(), "timer " + enter.number(), enter.delay(), id, new Ring(enter.number()));
    }

    private static Earlier entered(Earlier state, int number) {
        return new Earlier(state.serial(), with(state.numbers(), number), state.owed());
    }

    private static <T> List<T> with(List<T> list, T more) {
        return Stream.concat(list.stream(), Stream.of(more)).toList();
    }

    private CrossingAccount() {}
}
