package dev.pando.proof.chaos.grants;

import dev.pando.core.Pid;
import dev.pando.core.Token;
import dev.pando.proof.chaos.grants.OperationLog.Page;
import dev.pando.proof.chaos.grants.OperationLog.Write;
import dev.pando.proof.chaos.names.NamesSnapshot.Found;
import dev.pando.proof.chaos.testbed.NodeLine;
import dev.pando.proof.chaos.testbed.RegistryOperation;
import dev.pando.proof.chaos.testbed.RegistryOperation.Answer;
import dev.pando.proof.chaos.testbed.RegistryOperation.Kind;
import dev.pando.testkit.Linearizability;
import dev.pando.testkit.Operation;
import dev.pando.testkit.SingleOwner;
import dev.pando.testkit.TokenOrder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// The invariants of a global registry under any fault. Each check returns its violations.
final class GrantsChecks {

    // ---- what was answered

    /// A key whose operations no single copy could have answered so, if there is one, and why.
    ///
    /// A key can also become free without an operation: when its holder has ended, or its node has lost the lease.
    /// That cannot be before the last moment at which the holder still had a valid lease. What was refused may
    /// have been done, and is undone by its node at some time.
    static Map<String, String> histories(Page page) {
        Map<Token, Long> lastHeld = new HashMap<>();
        page.writes().stream()
                .filter(Write::holds)
                .forEach(write -> lastHeld.merge(write.token(), write.begun(), Math::max));
        Map<String, List<Operation<RegistryOperation, Answer>>> byKey = new TreeMap<>();
        for (RegistryOperation operation : page.operations()) {
            List<Operation<RegistryOperation, Answer>> ofKey =
                    byKey.computeIfAbsent(operation.key(), _ -> new ArrayList<>());
            if (operation.isAnswered()) {
                ofKey.add(new Operation<>(
                        operation.node(), operation, operation.answer(), operation.invoked(), operation.returned()));
            } else if (operation.kind() != Kind.READ) {
                ofKey.add(unanswered(operation));
            }
            if (operation.isClaim() && !isRefused(operation)) {
                long last = operation.token().map(lastHeld::get).orElse(operation.invoked());
                ofKey.add(unanswered(new RegistryOperation(
                        operation.node(), Kind.LAPSE, operation.key(), operation.pid(), last, Optional.empty(), last)));
            }
        }
        // To refute a history takes exponential time: one is enough, and the shortest that is wrong.
        return byKey.entrySet().stream()
                .sorted(Comparator.comparingInt(entry -> entry.getValue().size()))
                .map(entry -> Map.entry(entry.getKey(), Linearizability.check(new GrantsModel(), entry.getValue())))
                .filter(entry -> !entry.getValue().isSound())
                .findFirst()
                .map(entry -> Map.of(entry.getKey(), entry.getValue().toString()))
                .orElseGet(Map::of);
    }

    private static Operation<RegistryOperation, Answer> unanswered(RegistryOperation operation) {
        return new Operation<>(operation.node(), operation, Optional.empty(), operation.invoked(), operation.invoked());
    }

    /// Somebody else has the key, so this one never had it.
    private static boolean isRefused(RegistryOperation operation) {
        return operation.isAnswered() && operation.token().isEmpty();
    }

    /// Whether each grant has a higher token than all that were heard of before it was asked for.
    ///
    /// @param before the highest of earlier turns
    static List<String> tokens(List<RegistryOperation> operations, Optional<Token> before) {
        List<RegistryOperation> granted = operations.stream()
                .filter(operation -> operation.token().isPresent())
                .toList();
        List<RegistryOperation> asked = granted.stream()
                .sorted(Comparator.comparingLong(RegistryOperation::invoked))
                .toList();
        List<RegistryOperation> heard = granted.stream()
                .sorted(Comparator.comparingLong(RegistryOperation::returned))
                .toList();
        List<String> faults = new ArrayList<>();
        Set<Token> seen = new HashSet<>();
        Optional<Token> highest = before;
        int next = 0;
        for (RegistryOperation operation : asked) {
            for (; heard.get(next).returned() < operation.invoked(); next++) {
                highest = highest(highest, heard.get(next).token());
            }
            Token token = operation.token().orElseThrow();
            if (highest.filter(earlier -> earlier.compareTo(token) >= 0).isPresent() || !seen.add(token)) {
                faults.add(operation + " was given the token " + token + ", though " + highest.orElse(token)
                        + " was given before");
            }
        }
        return faults;
    }

    /// The highest token of a turn, or of those before it.
    static Optional<Token> highest(List<RegistryOperation> operations, Optional<Token> before) {
        return operations.stream().map(RegistryOperation::token).reduce(before, GrantsChecks::highest);
    }

    private static Optional<Token> highest(Optional<Token> one, Optional<Token> other) {
        return one.filter(
                        token -> other.filter(next -> next.compareTo(token) > 0).isEmpty())
                .or(() -> other);
    }

    /// Finds operations that were answered on the minority side.
    ///
    /// @param alone the nodes of that side
    static List<String> alone(List<RegistryOperation> operations, Collection<String> alone, long from, long until) {
        return within(operations, alone, from, until).stream()
                .filter(RegistryOperation::isAnswered)
                .map(operation -> operation + " was answered without a majority: "
                        + operation.answer().orElseThrow())
                .toList();
    }

    /// The operations of some nodes that began and ended within a period.
    static List<RegistryOperation> within(
            List<RegistryOperation> operations, Collection<String> nodes, long from, long until) {
        return operations.stream()
                .filter(operation -> nodes.contains(operation.node())
                        && operation.answer().isPresent()
                        && operation.invoked() >= from
                        && operation.returned() <= until)
                .toList();
    }

    /// Finds living processes that lost a key which no operation freed or took. They should have ended with the
    /// lease.
    static List<String> losses(Page page) {
        return page.losses().stream()
                .filter(lost ->
                        page.operations().stream().noneMatch(operation -> explains(operation, lost, page.operations())))
                .map(lost -> lost.pid() + " has lost " + lost.key() + ", and was not ended")
                .toList();
    }

    private static boolean explains(RegistryOperation operation, NodeLine.Lost lost, List<RegistryOperation> all) {
        boolean takes = switch (operation.kind()) {
            case FREE, REREGISTER -> true;
            case UNREGISTER -> operation.pid().equals(Optional.of(lost.pid()));
            case REGISTER, READ, LAPSE -> false;
        };
        return takes
                && operation.key().equals(lost.key())
                && operation.invoked() <= lost.nanos()
                && (!operation.isAnswered() || operation.returned() >= claimed(lost, all));
    }

    private static long claimed(NodeLine.Lost lost, List<RegistryOperation> all) {
        return all.stream()
                .filter(operation -> operation.isClaim() && operation.pid().equals(Optional.of(lost.pid())))
                .mapToLong(RegistryOperation::invoked)
                .min()
                .orElse(Long.MIN_VALUE);
    }

    // ---- what was written

    /// Checks that the fence admitted no former holder after a later one.
    static List<String> fence(List<Write> writes) {
        return TokenOrder.check(writes.stream()
                        .map(write -> new TokenOrder.Effect<>(write.key(), write.token(), write.admitted()))
                        .toList())
                .violations();
    }

    /// The writes of former holders that came after the next grant.
    static List<Write> late(Page page) {
        Map<String, List<RegistryOperation>> grants = new HashMap<>();
        page.operations().stream()
                .filter(operation -> operation.token().isPresent())
                .forEach(operation -> grants.computeIfAbsent(operation.key(), _ -> new ArrayList<>())
                        .add(operation));
        return page.writes().stream()
                .filter(write -> grants.getOrDefault(write.key(), List.of()).stream()
                        .anyMatch(grant -> grant.returned() < write.came()
                                && grant.token().orElseThrow().compareTo(write.token()) > 0))
                .toList();
    }

    // ---- how the nodes stand

    /// Checks that each node finds exactly the current holders, at rest.
    static List<String> now(Map<String, GrantsSnapshot> nodes) {
        Map<String, List<Pid>> living = new TreeMap<>();
        Map<String, Map<String, Pid>> known = new TreeMap<>();
        List<String> faults = new ArrayList<>();
        nodes.forEach((node, snapshot) -> {
            snapshot.held()
                    .forEach(held -> living.computeIfAbsent(held.key(), _ -> new ArrayList<>())
                            .add(held.pid()));
            Map<String, Pid> found = new TreeMap<>();
            snapshot.found().forEach(entry -> found.put(entry.key(), entry.pid()));
            known.put(node, found);
            if (snapshot.asking() > 0) {
                faults.add(node + ": " + snapshot.asking() + " callers have no answer yet");
            }
        });
        faults.addAll(SingleOwner.check(Set.of(), living, known).violations());
        return faults;
    }

    /// Checks that nothing is left after all holders were ended.
    static List<String> left(Map<String, GrantsSnapshot> nodes) {
        List<String> left = new ArrayList<>();
        nodes.forEach((node, snapshot) -> {
            snapshot.held().forEach(held -> left.add(held.pid() + " does not end, and holds " + held.key()));
            snapshot.found().stream()
                    .map(Found::key)
                    .forEach(key -> left.add(key + " is not free on " + node + ", though its holder has ended"));
            if (snapshot.stragglers() > 0) {
                left.add(node + ": code runs on that holders have left behind");
            }
        });
        return left;
    }

    private GrantsChecks() {}
}
