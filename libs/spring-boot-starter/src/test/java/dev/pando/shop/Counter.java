package dev.pando.shop;

import dev.pando.Ask;
import dev.pando.Entity;
import dev.pando.core.Self;
import dev.pando.core.Step;

public record Counter(String id) implements Entity<Counter.Request, Long> {

    public sealed interface Request {}

    public record Add(long n) implements Request, Ask<Counter, Long> {}

    /// Answers with the mailer's sender, and mails the sum.
    public record Report() implements Request, Ask<Counter, String> {}

    @Override
    public Long init() {
        return 0L;
    }

    @Override
    public Step<Long> handle(Request request, Long sum) {
        return switch (request) {
            case Add add -> Step.reply(add, Math.addExact(sum, add.n()), sum + add.n());
            case Report report -> {
                effects().perform(new Mail(id + " has " + sum));
                yield Step.reply(report, Self.resource(Mailer.class).sender(), sum);
            }
        };
    }
}
