package dev.pando.core;

/// A message that is answered with an `R`. The answer to a `Call<Void>` only confirms that it was handled.
public interface Call<R> {}
