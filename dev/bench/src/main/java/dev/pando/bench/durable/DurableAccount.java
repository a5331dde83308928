package dev.pando.bench.durable;

import dev.pando.core.Call;
import dev.pando.core.Durability;
import dev.pando.core.DurableServer;
import dev.pando.core.Step;

/// A server whose state takes about a hundred bytes.
record DurableAccount(String id) implements DurableServer<DurableAccount.Deposit, DurableAccount.Balance> {

    /// Of 0, it asks for the balance and changes nothing.
    record Deposit(long cents) implements Call<Long> {}

    record Balance(long cents, long deposits, String owner) {}

    @Override
    public Durability durability() {
        return Durability.of(id);
    }

    @Override
    public Balance init() {
        return new Balance(0, 0, id);
    }

    @Override
    public Step<Balance> handle(Deposit deposit, Balance balance) {
        if (deposit.cents() == 0) {
            return Step.reply(deposit, balance.cents(), balance);
        }
        Balance next = new Balance(balance.cents() + deposit.cents(), balance.deposits() + 1, balance.owner());
        return Step.reply(deposit, next.cents(), next);
    }
}
