package dev.pando.bench.cluster;

import dev.pando.bench.measure.Load;
import dev.pando.bench.measure.Subject;
import java.util.function.LongConsumer;

/// A runtime on two nodes, on the one that measures. The work comes to the other.
public interface ClusterSubject extends Subject {

    /// Calls, each with a reply.
    ///
    /// @param took receives the latency of each call, in nanoseconds
    Load call(int callers, LongConsumer took);

    /// Messages in one direction.
    ///
    /// @param bytes in each message
    Stream stream(int senders, int bytes);

    /// So many processes join a group each, until the other node has seen all.
    default Load groups(int joins) {
        throw new UnsupportedOperationException();
    }

    /// So many processes join one group, until the other node has seen all.
    default Load group(int joins) {
        throw new UnsupportedOperationException();
    }

    /// One-way messages.
    @FunctionalInterface
    interface Stream {

        /// Sends the messages, and waits until none is in flight.
        ///
        /// @return how many have arrived
        /// @throws IllegalStateException when a runtime that promises all has lost some
        long run(long messages) throws Exception;
    }
}
