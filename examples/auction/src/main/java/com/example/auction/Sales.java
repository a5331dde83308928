package com.example.auction;

import dev.pando.Ask;
import dev.pando.Entity;
import dev.pando.core.Step;
import java.time.LocalDate;

/// The sales of one day in UTC.
record Sales(LocalDate day) implements Entity<Sales.Add, Sales.Total> {

    record Total(long lots, long cents) {}

    record Add(long cents) implements Ask<Sales, Void> {}

    @Override
    public Total init() {
        return new Total(0, 0);
    }

    @Override
    public Step<Total> handle(Add add, Total total) {
        return Step.reply(add, new Total(total.lots() + 1, total.cents() + add.cents()));
    }
}
