package dev.pando.bench.measure;

/// Work that is timed from outside.
@FunctionalInterface
public interface Load {

    /// Runs the operations, waits until all are done, and checks their result.
    ///
    /// @throws IllegalStateException when the outcome is wrong
    void run(long operations) throws Exception;

    /// Cleans up after a run. Not timed.
    default void settle() throws Exception {}

    /// Starting a population, and only that.
    static Load starting(Population population) {
        return new Load() {
            @Override
            public void run(long operations) throws Exception {
                population.start(Math.toIntExact(operations));
            }

            @Override
            public void settle() throws Exception {
                population.stop();
            }
        };
    }
}
