package dev.pando.bench.measure;

/// Processes of one kind that do nothing but wait for messages.
public interface Population {

    /// Starts the processes, and returns when each of them is idle.
    void start(int count) throws Exception;

    /// Ends them all, and returns when none is left.
    void stop() throws Exception;
}
