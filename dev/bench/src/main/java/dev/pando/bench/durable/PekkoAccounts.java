package dev.pando.bench.durable;

import dev.pando.bench.pekko.PekkoStates;

/// An actor with a durable state for each account.
record PekkoAccounts(PekkoStates states) implements Accounts {

    @Override
    public Account open(String id) {
        return states.open(id)::applyAsLong;
    }

    @Override
    public void close() {
        states.close();
    }
}
