package dev.pando.horde;

import dev.pando.core.Call;
import dev.pando.core.Cast;
import dev.pando.core.ChildSpec;
import dev.pando.core.Durability;
import dev.pando.core.DurableServer;
import dev.pando.core.ExitReason;
import dev.pando.core.Step;

/// A durable child that crashes on a negative deposit.
record Account(String id) implements DurableServer<Account.Message, Long> {

    sealed interface Message {}

    record Deposit(long cents) implements Message, Call<Long> {}

    record Balance() implements Message, Call<Long> {}

    /// Changes nothing, and keeps the child from being passivated.
    record Touch() implements Message, Cast {}

    record Stop(ExitReason reason) implements Message, Cast {}

    static ChildSpec spec(String id) {
        return ChildSpec.of(id, new Account(id));
    }

    @Override
    public Durability durability() {
        return Durability.of("account/" + id);
    }

    @Override
    public Long init() {
        return 0L;
    }

    @Override
    public Step<Long> handle(Message message, Long cents) {
        return switch (message) {
            case Deposit deposit when deposit.cents() < 0 -> throw new IllegalArgumentException("negative deposit");
            case Deposit deposit -> Step.reply(deposit, cents + deposit.cents(), cents + deposit.cents());
            case Balance balance -> Step.reply(balance, cents, cents);
            case Touch() -> Step.noReply(cents);
            case Stop(ExitReason reason) -> Step.stop(reason, cents);
        };
    }
}
