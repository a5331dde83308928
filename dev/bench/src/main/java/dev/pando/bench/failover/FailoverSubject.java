package dev.pando.bench.failover;

import dev.pando.bench.measure.FillTimes;
import dev.pando.bench.measure.Load;
import dev.pando.bench.measure.Subject;
import java.util.List;
import java.util.Optional;

/// A distributed supervisor on three nodes, on the one that measures; another one may be killed.
public interface FailoverSubject extends Subject {

    /// How many workers it can be asked to start without waiting for minutes.
    int workersMax();

    /// Callers of this node start workers, each one after the other; then all nodes are waited for. Starts from no
    /// worker.
    ///
    /// @param marks rising counts of workers, the last of which is how many there will be
    /// @throws IllegalStateException when the outcome is wrong
    FillTimes start(int callers, List<Integer> marks) throws Exception;

    /// Callers on this node call the workers by id, in turn.
    Load call(int callers, int workers) throws Exception;

    /// Kills a node that has a third of the workers, and restarts it after the failover.
    Loss kill(int workers) throws Exception;

    /// The result of one kill.
    ///
    /// @param noticed nanoseconds from the kill until the first node knew of it
    /// @param back nanoseconds from then until all workers were found on the nodes that are left, by each of them
    /// @param audit empty when it is not counted
    record Loss(long noticed, long back, Optional<WorkerAudit> audit) {}
}
