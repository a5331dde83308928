package dev.pando.moved;

import dev.pando.Ask;
import dev.pando.Entity;
import dev.pando.core.Step;
import java.util.List;
import java.util.stream.Stream;

/// One of two builds of an entity that differ only in their package.
public record Cart(String customer) implements Entity<Cart.Add, List<Cart.Item>> {

    public enum Size {
        SMALL
    }

    public record Item(Size size) {}

    public record Add() implements Ask<Cart, List<Item>> {}

    @Override
    public List<Item> init() {
        return List.of();
    }

    @Override
    public Step<List<Item>> handle(Add add, List<Item> items) {
        List<Item> next =
                Stream.concat(items.stream(), Stream.of(new Item(Size.SMALL))).toList();
        return Step.reply(add, next, next);
    }
}
