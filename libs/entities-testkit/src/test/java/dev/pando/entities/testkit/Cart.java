package dev.pando.entities.testkit;

import dev.pando.Action;
import dev.pando.Ask;
import dev.pando.Entity;
import dev.pando.core.Self;
import dev.pando.core.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;

/// A cart that expires, orders its items from a [Stock], and mails a confirmation.
record Cart(String id) implements Entity<Cart.Request, Cart.State> {

    static final Duration EXPIRY = Duration.ofDays(1);
    static final Duration REMINDER_DELAY = Duration.ofHours(1);

    sealed interface State {}

    record Open(List<String> items) implements State {}

    record Ordered() implements State {}

    sealed interface Request {}

    record Add(String item) implements Request, Ask<Cart, Integer> {}

    record CheckOut() implements Request, Ask<Cart, Void> {}

    record Remind() implements Request {}

    record Expire() implements Request {}

    record Mail(String text) implements Action {
        @Override
        public void run(String id) {
            Self.resource(Mailer.class).sent().add(text);
        }
    }

    record Mailer(BlockingQueue<String> sent) {}

    record Stock(String item) implements Entity<Stock.Take, Integer> {

        record Take() implements Ask<Stock, Integer> {}

        @Override
        public Integer init() {
            return 10;
        }

        @Override
        public Step<Integer> handle(Take take, Integer left) {
            return Step.reply(take, left - 1, left - 1);
        }
    }

    @Override
    public State init() {
        return new Open(List.of());
    }

    @Override
    public Step<State> handle(Request request, State state) {
        List<String> items = new ArrayList<>(state instanceof Open open ? open.items() : List.of());
        return switch (request) {
            case Add add -> {
                effects().setStateTimeout(EXPIRY, new Expire());
                effects().setTimer("reminder", REMINDER_DELAY, new Remind());
                if (add.item().isEmpty()) {
                    throw new IllegalArgumentException("an item needs a name");
                }
                items.add(add.item());
                yield Step.reply(add, items.size(), new Open(items));
            }
            case CheckOut checkOut -> {
                effects().cancelTimer("reminder");
                items.forEach(item -> effects().send(new Stock(item), new Stock.Take()));
                effects().perform(new Mail("ordered"));
                effects().publish("orders", id);
                yield Step.reply(checkOut, new Ordered());
            }
            case Remind _ -> {
                effects().perform(new Mail("reminder at " + effects().now()));
                yield Step.noReply(state);
            }
            case Expire _ -> {
                effects().delete();
                yield Step.noReply(state);
            }
        };
    }
}
