package dev.pando.compat.cluster;

import dev.pando.core.Call;
import dev.pando.core.ChildSpec;
import dev.pando.core.GenServer;
import dev.pando.core.Handoff;
import dev.pando.core.Name;
import dev.pando.core.NodeName;
import dev.pando.core.Self;
import dev.pando.core.Step;
import java.util.List;
import java.util.stream.Stream;

/// A child that takes amounts, enters each into a book on another node, and keeps them when it moves.
record Till(String id, NodeName books)
        implements GenServer<Till.Take, List<Integer>>, Handoff<List<Integer>, Till.Amounts> {

    record Amounts(List<Integer> all) {}

    /// Answered with all that it has taken; 0 takes nothing.
    record Take(int amount) implements Call<Amounts> {}

    static ChildSpec spec(String id, NodeName books) {
        return ChildSpec.of(id, new Till(id, books));
    }

    /// Has each amount once: the effect of a request outside of the child.
    record Book() implements GenServer<Book.Enter, List<Integer>> {
        static final Name NAME = new Name("book");

        /// Answered with all that it holds; 0 enters nothing.
        record Enter(int amount) implements Call<Amounts> {}

        @Override
        public List<Integer> init() {
            return List.of();
        }

        @Override
        public Step<List<Integer>> handle(Enter enter, List<Integer> entered) {
            if (enter.amount() == 0) {
                return Step.reply(enter, new Amounts(entered), entered);
            }
            return Step.reply(enter, new Amounts(List.of()), with(entered, enter.amount()));
        }
    }

    private static List<Integer> with(List<Integer> amounts, int amount) {
        return Stream.concat(amounts.stream(), Stream.of(amount)).toList();
    }

    @Override
    public List<Integer> init() {
        Self.trapExits(true);
        return List.of();
    }

    @Override
    public Step<List<Integer>> handle(Take take, List<Integer> taken) {
        if (take.amount() == 0) {
            return Step.reply(take, new Amounts(taken), taken);
        }
        Self.call(Book.NAME.on(books), new Book.Enter(take.amount()));
        return Step.reply(take, new Amounts(List.of()), with(taken, take.amount()));
    }

    @Override
    public Amounts export(List<Integer> taken) {
        return new Amounts(taken);
    }

    @Override
    public List<Integer> restore(Amounts exported, int version) {
        Self.trapExits(true);
        return exported.all();
    }
}
