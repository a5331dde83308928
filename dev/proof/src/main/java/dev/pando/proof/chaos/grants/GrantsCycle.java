package dev.pando.proof.chaos.grants;

import dev.pando.proof.chaos.testbed.PlannedFault.Way;
import java.util.List;
import java.util.function.IntPredicate;

/// One fault of a run with names that a majority grants. Whom it hits is decided when it comes, by who votes and who
/// leads then.
///
/// @param number from 1
/// @param order all nodes; of those that a fault can hit it hits the first
/// @param holdMillis how long it lasts, where the fault leaves that open
record GrantsCycle(int number, GrantsFault fault, List<Integer> order, long holdMillis) {

    GrantsCycle {
        order = List.copyOf(order);
    }

    /// The affected nodes. A voter that is replaced comes before its successor.
    List<Integer> hit(List<Integer> voters, int leader) {
        return switch (fault) {
            case KILL_LEADER, CUT_LEADER, STOP_LEADER -> List.of(leader);
            case RING -> List.of(leader, first(node -> voters.contains(node) && node != leader));
            case SPLIT, REPLACE_VOTER -> List.of(first(voters::contains), first(node -> !voters.contains(node)));
            case STOP_HOLDER -> List.of(first(node -> !voters.contains(node)));
            case RESTART_VOTERS -> voters;
            case SKEW -> order;
        };
    }

    private int first(IntPredicate fits) {
        return order.stream().filter(fits::test).findFirst().orElseThrow();
    }

    /// The directions in which frames are lost.
    ///
    /// @param hit see [#hit]
    List<Way> lost(List<Integer> hit) {
        return switch (fault) {
            case CUT_LEADER, SPLIT -> Way.between(hit, others(hit));
            case RING -> Way.between(hit.subList(0, 1), hit.subList(1, 2));
            default -> List.of();
        };
    }

    /// Those who cannot reach a majority of the voters meanwhile, though they run.
    List<Integer> alone(List<Integer> hit) {
        return switch (fault) {
            case CUT_LEADER, SPLIT -> hit;
            case RESTART_VOTERS -> others(hit);
            default -> List.of();
        };
    }

    /// All but these.
    List<Integer> others(List<Integer> some) {
        return order.stream().filter(node -> !some.contains(node)).sorted().toList();
    }
}
