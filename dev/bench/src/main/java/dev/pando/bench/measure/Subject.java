package dev.pando.bench.measure;

/// A runtime as a [Meter] sees it, on the node that measures. It is never asked for work that it lacks.
public interface Subject extends AutoCloseable {

    @Override
    void close();
}
