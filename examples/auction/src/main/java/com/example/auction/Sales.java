package com.example.auction;

import dev.pando.Ask;
import dev.pando.Entity;
import dev.pando.core.Step;
import java.time.LocalDate;

/// The sales of one day in UTC.
record Sales(LocalDate day) implements Entity<Sales.Request, Sales.Total> {

    record Total(long lots, long cents) {}

    sealed interface Request {}

    record Add(long cents) implements Request, Ask<Sales, Void> {}

    record Get() implements Request, Ask<Sales, Total> {}

    @Override
    public Total init() {
        return new Total(0, 0);
    }

    @Override
    public Step<Total> handle(Request request, Total total) {
        return switch (request) {
            case Add add -> Step.reply(add, new Total(total.lots() + 1, total.cents() + add.cents()));
            case Get get -> Step.reply(get, total, total);
        };
    }
}
