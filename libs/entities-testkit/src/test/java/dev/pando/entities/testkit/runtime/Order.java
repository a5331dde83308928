package dev.pando.entities.testkit.runtime;

import dev.pando.Ask;
import dev.pando.Entity;
import dev.pando.core.Step;
import java.time.Duration;

/// A state machine with a state timeout.
record Order(long number) implements Entity<Order.Request, Order.Status> {

    static final Duration PAYMENT_TIMEOUT = Duration.ofMinutes(30);

    sealed interface Status {}

    record Open(int items) implements Status {}

    record Paid() implements Status {}

    record Expired() implements Status {}

    sealed interface Request {}

    /// Changes the state, and may start the timeout.
    record Become(Status status, boolean expires) implements Request, Ask<Order, Void> {}

    record Look() implements Request, Ask<Order, Status> {}

    record Expire() implements Request {}

    @Override
    public Status init() {
        return new Open(0);
    }

    @Override
    public Step<Status> handle(Request request, Status status) {
        return switch (request) {
            case Become become -> {
                if (become.expires()) {
                    effects().setStateTimeout(PAYMENT_TIMEOUT, new Expire());
                }
                yield Step.reply(become, become.status());
            }
            case Look look -> Step.reply(look, status, status);
            case Expire _ -> Step.noReply(new Expired());
        };
    }
}
