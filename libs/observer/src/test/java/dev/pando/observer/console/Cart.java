package dev.pando.observer.console;

import dev.pando.core.Cast;
import dev.pando.core.ChildSpec;
import dev.pando.core.GenServer;
import dev.pando.core.Handoff;
import dev.pando.core.Step;

/// A child of the tests, whose state names a customer.
record Cart(String id) implements GenServer<Cart.Add, Cart.State>, Handoff.AsIs<Cart.State> {

    record Add(int items) implements Cast {}

    record State(String customer, int items) {
        @Override
        public String toString() {
            return "State[…, " + items + "]";
        }
    }

    static ChildSpec spec(String id) {
        return ChildSpec.of(id, new Cart(id));
    }

    @Override
    public State init() {
        return new State("Ada Lovelace", 0);
    }

    @Override
    public Step<State> handle(Add message, State state) {
        if (message.items() < 0) {
            throw new IllegalArgumentException("Ada Lovelace wants " + message.items());
        }
        return Step.noReply(new State(state.customer(), state.items() + message.items()));
    }
}
