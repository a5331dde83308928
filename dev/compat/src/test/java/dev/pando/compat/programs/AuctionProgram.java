package dev.pando.compat.programs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.core.Call;
import dev.pando.core.Cast;
import dev.pando.core.ChildSpec;
import dev.pando.core.Down;
import dev.pando.core.Exit;
import dev.pando.core.ExitException;
import dev.pando.core.ExitReason;
import dev.pando.core.GenServer;
import dev.pando.core.Initialized;
import dev.pando.core.LocalRegistry;
import dev.pando.core.Name;
import dev.pando.core.Node;
import dev.pando.core.Notice;
import dev.pando.core.Pid;
import dev.pando.core.Registration;
import dev.pando.core.Restart;
import dev.pando.core.Self;
import dev.pando.core.Signal;
import dev.pando.core.Step;
import dev.pando.core.Strategy;
import dev.pando.core.Supervisor;
import dev.pando.core.Task;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/// One node: a supervised server, its monitor, a timer, tasks and names.
public final class AuctionProgram {

    private static final Name LOT = new Name("lot");
    private static final Duration LIMIT = Duration.ofSeconds(10);

    record Lot(int reserve) implements GenServer<Lot.Message, Lot.State> {

        sealed interface Message {}

        record Bid(String bidder, int amount) implements Message, Call<Boolean> {}

        record Best() implements Message, Call<String> {}

        record Burn() implements Message, Cast {}

        record Closing() implements Notice {}

        record State(String bidder, int amount, boolean open) {}

        @Override
        public State init() {
            return new State("nobody", reserve, true);
        }

        @Override
        public Step<State> handle(Message message, State state) {
            return switch (message) {
                case Bid bid
                when state.open() && bid.amount() > state.amount() ->
                    Step.reply(bid, true, new State(bid.bidder(), bid.amount(), true));
                case Bid bid -> Step.reply(bid, false, state);
                case Best best -> Step.reply(best, state.bidder(), state);
                case Burn() -> throw new IllegalStateException("the lot is gone");
            };
        }

        @Override
        public Step<State> handleInfo(Signal signal, State state) {
            return switch (signal) {
                case Closing() -> Step.noReply(new State(state.bidder(), state.amount(), false));
                case Down _, Exit _, Initialized _, Notice _ -> Step.noReply(state);
            };
        }
    }

    /// Without a default: a new reason would have to be named here.
    private static String tell(ExitReason reason) {
        return switch (reason) {
            case ExitReason.Normal(), ExitReason.Shutdown(), ExitReason.Killed() -> "stopped";
            case ExitReason.Crash(var type, var message, var _) -> type + ": " + message;
            case ExitReason.Timeout(var after) -> "late after " + after;
            case ExitReason.NoProcess _, ExitReason.NoConnection _, ExitReason.NoQuorum _ -> "out of reach";
            case ExitReason.NotAccepted _, ExitReason.Overloaded _ -> "refused";
            case ExitReason.NameConflict _, ExitReason.Moved _, ExitReason.NotStarted _, ExitReason.Other _ -> "other";
        };
    }

    public static void main(String[] args) throws InterruptedException {
        BlockingQueue<String> ends = new LinkedBlockingQueue<>();
        try (Node node = Node.start("auction")) {
            node.start(Supervisor.of(
                            Strategy.ONE_FOR_ONE,
                            ChildSpec.of("lot", new Lot(100)).name(LOT).restart(Restart.PERMANENT))
                    .intensity(3, Duration.ofSeconds(5)));
            assertThat(node.call(LOT, new Lot.Bid("ada", 50))).isFalse();
            assertThat(node.call(LOT, new Lot.Bid("ada", 150))).isTrue();
            assertThat(node.call(LOT, new Lot.Best(), LIMIT)).isEqualTo("ada");

            node.spawn(() -> {
                Self.monitor(LOT);
                Self.cast(LOT, new Lot.Burn());
                ends.add(tell(Self.receive(Down.class).reason()));
                try {
                    Task.async(() -> Self.receive(String.class)).await(Duration.ofMillis(10));
                } catch (ExitException e) {
                    ends.add(tell(e.reason()));
                }
                ends.add("sum " + Task.async(() -> 6 * 7).await(LIMIT));
            });
            assertThat(ends.poll(10, TimeUnit.SECONDS)).contains("the lot is gone");
            assertThat(ends.poll(10, TimeUnit.SECONDS)).isEqualTo("late after PT0.01S");
            assertThat(ends.poll(10, TimeUnit.SECONDS)).isEqualTo("sum 42");

            LocalRegistry bidders = LocalRegistry.of(node, "bidders");
            Pid ada = node.spawn(() -> Self.receive(String.class));
            Pid eve = node.spawn(() -> Self.receive(String.class));
            assertThat(bidders.register("ada", ada, 1)).isInstanceOf(Registration.Registered.class);
            assertThat(
                            switch (bidders.register("ada", eve, 2)) {
                                case Registration.Registered(var _) -> eve;
                                case Registration.Taken(Pid holder) -> holder;
                            })
                    .isEqualTo(ada);
            assertThat(bidders.value("ada")).contains(1);
        }
    }

    private AuctionProgram() {}
}
