package dev.pando.proof.chaos.grants;

import dev.pando.core.Token;
import dev.pando.proof.chaos.testbed.NodeLine;
import dev.pando.proof.chaos.testbed.RegistryOperation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// The history of all nodes' operations and writes, with the fence's decision on each write.
final class OperationLog {

    /// A write, in the order in which the sink decided.
    ///
    /// @param holds see [NodeLine.Wrote]
    /// @param begun when the writer began
    /// @param came when the sink saw it
    record Write(String key, Token token, boolean holds, long begun, long came, boolean admitted) {}

    /// The history of one cycle.
    record Page(List<RegistryOperation> operations, List<Write> writes, List<NodeLine.Lost> losses) {
        Page {
            operations = List.copyOf(operations);
            writes = List.copyOf(writes);
            losses = List.copyOf(losses);
        }
    }

    private record Id(String node, long operation) {}

    private final FencedSink fence;
    private final Map<Id, RegistryOperation> operations = new LinkedHashMap<>();
    private final List<Write> writes = new ArrayList<>();
    private final List<NodeLine.Lost> losses = new ArrayList<>();

    OperationLog(FencedSink fence) {
        this.fence = fence;
    }

    synchronized void note(String node, NodeLine.Noted noted) {
        switch (noted) {
            case NodeLine.Asked asked ->
                operations.put(
                        new Id(node, asked.operation()),
                        new RegistryOperation(
                                node,
                                asked.kind(),
                                asked.key(),
                                asked.pid(),
                                asked.nanos(),
                                Optional.empty(),
                                asked.nanos()));
            case NodeLine.Told told ->
                operations.computeIfPresent(
                        new Id(node, told.operation()), (_, asked) -> asked.answered(told.answer(), told.nanos()));
            case NodeLine.Wrote wrote -> {
                boolean admitted = fence.admits(wrote.key(), wrote.token());
                writes.add(new Write(
                        wrote.key(), wrote.token(), wrote.holds(), wrote.nanos(), System.nanoTime(), admitted));
            }
            case NodeLine.Lost lost -> losses.add(lost);
        }
    }

    /// Removes and returns the history so far.
    synchronized Page take() {
        Page taken = new Page(List.copyOf(operations.values()), writes, losses);
        operations.clear();
        writes.clear();
        losses.clear();
        return taken;
    }

    /// Whether a node was granted a key that it has asked for since a moment.
    boolean hasGranted(String node, long since) {
        return has(node, since, operation -> operation.token().isPresent());
    }

    /// Whether a node knows what came of something that it has asked since a moment, be it a refusal.
    boolean hasHeard(String node, long since) {
        return has(node, since, operation -> operation.answer().isPresent());
    }

    private synchronized boolean has(String node, long since, Predicate<RegistryOperation> fits) {
        return operations.values().stream()
                .anyMatch(operation ->
                        operation.node().equals(node) && operation.invoked() >= since && fits.test(operation));
    }
}
