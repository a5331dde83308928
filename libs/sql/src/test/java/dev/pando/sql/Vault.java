package dev.pando.sql;

import dev.pando.core.Call;
import dev.pando.core.Cast;
import dev.pando.core.Durability;
import dev.pando.core.DurableServer;
import dev.pando.core.ExitReason;
import dev.pando.core.From;
import dev.pando.core.Notice;
import dev.pando.core.Self;
import dev.pando.core.Signal;
import dev.pando.core.Step;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// A durable server with each way to change a state, and to answer.
final class Vault implements DurableServer<Vault.Message, Vault.Gold> {

    sealed interface Message {}

    /// Answers with the number of coins afterwards.
    record Add(int coins) implements Message, Call<Integer> {}

    record Count() implements Message, Call<Integer> {}

    /// Adds a coin, and is answered by the next [Drop].
    record Await() implements Message, Call<Integer> {}

    record Drop(int coins) implements Message, Cast {}

    /// Fails after it has answered whoever waits.
    record Fail() implements Message, Cast {}

    /// Adds a coin, and ends the server.
    record Leave() implements Message, Call<Integer> {}

    record Label(String text) implements Message, Call<Integer> {}

    /// Comes by a timer that [#restore] sets.
    record Interest() implements Notice {}

    record Gold(int coins, String label, List<From<Integer>> waiting) {

        Gold add(int more) {
            return new Gold(coins + more, label, waiting);
        }
    }

    private final Durability durability;
    private final Optional<Duration> interest;

    Vault(Durability durability) {
        this(durability, Optional.empty());
    }

    Vault(Durability durability, Optional<Duration> interest) {
        this.durability = durability;
        this.interest = interest;
    }

    @Override
    public Durability durability() {
        return durability;
    }

    @Override
    public Gold init() {
        return new Gold(0, "", List.of());
    }

    @Override
    public Gold restore(Gold stored) {
        interest.ifPresent(time -> Self.sendAfter(time, new Interest()));
        return stored;
    }

    @Override
    public Step<Gold> handle(Message message, Gold gold) {
        return switch (message) {
            case Add add -> {
                Gold more = gold.add(add.coins());
                yield Step.reply(add, more.coins(), more);
            }
            case Count count -> Step.reply(count, gold.coins(), gold);
            case Await await -> Step.noReply(new Gold(gold.coins() + 1, gold.label(), List.of(Self.from(await))));
            case Drop(int coins) -> {
                Gold more = gold.add(coins);
                gold.waiting().forEach(from -> from.reply(more.coins()));
                yield Step.noReply(new Gold(more.coins(), gold.label(), List.of()));
            }
            case Fail _ -> {
                gold.waiting().forEach(from -> from.reply(-1));
                throw new IllegalStateException("as the test wants it");
            }
            case Leave leave -> {
                Gold more = gold.add(1);
                yield Step.stop(leave, more.coins(), ExitReason.normal(), more);
            }
            case Label label -> Step.reply(label, gold.coins(), new Gold(gold.coins(), label.text(), gold.waiting()));
        };
    }

    @Override
    public Step<Gold> handleInfo(Signal signal, Gold gold) {
        return Step.noReply(signal instanceof Interest ? gold.add(100) : gold);
    }
}
