package com.example.auction;

import dev.pando.Ask;
import dev.pando.Entity;
import dev.pando.core.Step;

/// A user's balance in cents. It is never negative.
record Account(String user) implements Entity<Account.Request, Long> {

    sealed interface Request {}

    record Deposit(long cents) implements Request, Ask<Account, Long> {}

    record Charge(String auction, String seller, long cents) implements Request, Ask<Account, Void> {}

    record Get() implements Request, Ask<Account, Long> {}

    /// The topic on which this account publishes its balance.
    String topic() {
        return "accounts/" + user;
    }

    @Override
    public Long init() {
        return 0L;
    }

    @Override
    public Step<Long> handle(Request request, Long balance) {
        return switch (request) {
            case Deposit deposit -> {
                long raised = publish(Math.addExact(balance, deposit.cents()));
                yield Step.reply(deposit, raised, raised);
            }
            case Charge charge -> Step.reply(charge, pay(charge, balance));
            case Get get -> Step.reply(get, balance, balance);
        };
    }

    /// Insufficient funds are no exception: Pando would retry the charge, and the auction would wait for it.
    private long pay(Charge charge, long balance) {
        boolean covered = charge.cents() <= balance;
        effects().send(new Auction(charge.auction()), new Auction.Charged(covered));
        if (!covered) {
            return balance;
        }
        effects().send(new Account(charge.seller()), new Deposit(charge.cents()));
        return publish(balance - charge.cents());
    }

    private long publish(long balance) {
        effects().publish(topic(), balance);
        return balance;
    }
}
