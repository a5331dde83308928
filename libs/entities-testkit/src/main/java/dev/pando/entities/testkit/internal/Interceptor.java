package dev.pando.entities.testkit.internal;

import dev.pando.sql.internal.entities.Operation;
import dev.pando.sql.internal.entities.Packet;
import dev.pando.sql.internal.entities.Result;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// Sits between the nodes and their store, to observe transactions or to inject bugs.
@FunctionalInterface
public interface Interceptor {

    Interceptor NONE = (operations, transaction) -> transaction.apply(operations);

    /// Runs in a process of the calling node.
    ///
    /// @param transaction runs operations in one transaction
    List<Result> execute(List<Operation> operations, Function<List<Operation>, List<Result>> transaction);

    /// Runs in a process of the calling node.
    ///
    /// @param transaction stores packets, and returns those for the node
    default List<Packet> exchange(List<Packet> sent, UnaryOperator<List<Packet>> transaction) {
        return transaction.apply(sent);
    }

    /// What a slow database adds to a round trip. Runs in a process of the calling node.
    default Duration latency() {
        return Duration.ZERO;
    }

    /// Whether an operation stores the outcome of a job, or the result of its handler.
    static boolean hasOutcome(Operation operation) {
        return (operation instanceof Operation.Finish finish && finish.outcome().isPresent())
                || (operation instanceof Operation.Commit commit
                        && commit.consumed().isPresent());
    }
}
