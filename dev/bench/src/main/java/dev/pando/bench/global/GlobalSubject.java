package dev.pando.bench.global;

import dev.pando.bench.measure.Load;
import dev.pando.bench.measure.Subject;
import java.util.function.LongConsumer;

/// A registry whose names a majority of nodes grants, on the one of them that measures; the others may be killed.
public interface GlobalSubject extends Subject {

    /// Callers of this node register names, each when it holds the one before. After a run all nodes are asked
    /// whether they know the names, and these are given up.
    ///
    /// @param took is told of each name of each caller how many nanoseconds it took
    Load register(int callers, LongConsumer took);

    /// What a name costs at least: one process of this node appends to a file beside the logs and forces it to the
    /// disk, then calls a process of another node.
    ///
    /// @param took is told how many nanoseconds both took together, each time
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
