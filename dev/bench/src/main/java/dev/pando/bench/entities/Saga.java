package dev.pando.bench.entities;

/// An order that runs its steps one after the other, and stores the result of each. A step changes one participant.
@FunctionalInterface
interface Saga {

    int STEPS = 3;

    /// Runs a new order to its end, and returns the number of its stored steps.
    ///
    /// @param caller has participants of its own, such as a stock, an account and a carrier
    int run(long order, int caller) throws Exception;
}
