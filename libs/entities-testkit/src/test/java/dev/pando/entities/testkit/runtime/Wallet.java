package dev.pando.entities.testkit.runtime;

import dev.pando.Action;
import dev.pando.Ask;
import dev.pando.Pando;
import dev.pando.RegionalEntity;
import dev.pando.core.Self;
import dev.pando.core.Step;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// A regional entity that pays others, and notices a payment that is repeated, missing or out of order.
record Wallet(String region, String id) implements RegionalEntity<Wallet.Request, Wallet.State> {

    /// The balance, and how many payments have gone to and come from each other wallet.
    ///
    /// @param misordered the payments that did not directly follow their sender's previous one
    record State(long cents, String note, Map<String, Integer> sent, Map<String, Integer> received, int misordered) {}

    sealed interface Request {}

    record Read() implements Request, Ask<Wallet, State> {}

    record Add(long cents, String note) implements Request, Ask<Wallet, Long> {}

    record Pay(Wallet to, long cents) implements Request, Ask<Wallet, Void> {}

    record Credit(String from, int number, long cents) implements Request, Ask<Wallet, Void> {}

    /// Sends a message that does not name its sender.
    record Donate(Wallet to, long cents) implements Request, Ask<Wallet, Void> {}

    /// Sets a timer that appends to a [Journal], and performs an action.
    record Report(Journal to) implements Request, Ask<Wallet, Void> {}

    record Due(Journal to) implements Request {}

    /// Calls the first wallet with the rest of the chain.
    record CallOn(List<Wallet> chain) implements Request, Ask<Wallet, Void> {}

    /// The nodes on which an action has run.
    record Actions(List<String> nodes) {}

    record Notify() implements Action {
        @Override
        public void run(String id) {
            Self.resource(Actions.class).nodes().add(Self.node().name().name());
        }
    }

    @Override
    public State init() {
        return new State(0, "", Map.of(), Map.of(), 0);
    }

    @Override
    public Step<State> handle(Request request, State state) {
        switch (request) {
            case Read read -> {
                return Step.reply(read, state, state);
            }
            case Add add when add.cents() < 0 -> throw new IllegalArgumentException("below zero");
            case Add add -> {
                long cents = state.cents() + add.cents();
                return Step.reply(
                        add, cents, new State(cents, add.note(), state.sent(), state.received(), state.misordered()));
            }
            case Pay pay -> {
                Map<String, Integer> sent = new TreeMap<>(state.sent());
                effects()
                        .send(
                                pay.to(),
                                new Credit(toString(), sent.merge(pay.to().toString(), 1, Integer::sum), pay.cents()));
                return Step.noReply(new State(
                        state.cents() - pay.cents(), state.note(), sent, state.received(), state.misordered()));
            }
            case Credit credit -> {
                Map<String, Integer> received = new TreeMap<>(state.received());
                boolean isNext = received.merge(credit.from(), 1, Integer::sum) == credit.number();
                return Step.noReply(new State(
                        state.cents() + credit.cents(),
                        state.note(),
                        state.sent(),
                        received,
                        state.misordered() + (isNext ? 0 : 1)));
            }
            case Donate donate -> effects().send(donate.to(), new Add(donate.cents(), "a gift"));
            case Report report -> effects().setTimer("report", Duration.ofSeconds(30), new Due(report.to()));
            case Due due -> {
                effects().send(due.to(), Journal.append("from " + region));
                effects().perform(new Notify());
            }
            case CallOn(List<Wallet> chain) -> {
                if (!chain.isEmpty()) {
                    Pando.current().call(chain.getFirst(), new CallOn(List.copyOf(chain.subList(1, chain.size()))));
                }
            }
        }
        return Step.noReply(state);
    }
}
