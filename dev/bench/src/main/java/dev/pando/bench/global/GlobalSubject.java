package dev.pando.bench.global;

import dev.pando.bench.measure.Load;
import dev.pando.bench.measure.Subject;
import java.util.function.LongConsumer;

/// A registry whose names a majority of nodes grants, on the one of them that measures; the others may be killed.
public interface GlobalSubject extends Subject {

    /// Callers on this node register names, one after the other. After a run, all nodes must know the names, which
    /// are then released.
    ///
    /// @param took receives the latency of each registration, in nanoseconds
    Load register(int callers, LongConsumer took);

    /// The minimum cost of a name: a process appends to a file beside the logs, forces it to disk, and calls a
    /// process on another node.
    ///
    /// @param took receives the latency of both together, in nanoseconds
    Load bare(LongConsumer took);

    /// One caller of this node looks up the names of a process of another node.
    Load lookUp(int names) throws Exception;

    /// Callers of this node ask a majority who holds the names, all of which a process of another node does.
    Load read(int callers, int names) throws Exception;

    /// The node that leads is killed, and comes back when that is over.
    ///
    /// @return how many nanoseconds passed from the kill until a caller of this node held its next name
    /// @throws IllegalStateException when a name was lost that was held before
    long lose() throws Exception;
}
