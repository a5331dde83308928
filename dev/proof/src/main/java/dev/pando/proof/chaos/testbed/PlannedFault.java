package dev.pando.proof.chaos.testbed;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// One fault of a plan.
///
/// @param number from 1
/// @param nodes how many nodes there are; they bear the numbers from 1
/// @param parts what is parted from what. Where one node suffers it is the first part; one way, the frames of the
///     first part to the second are lost; twice, each part is parted from all others in its turn
/// @param holdMillis how long it lasts, where the fault leaves that open
public record PlannedFault(int number, Fault fault, int nodes, List<List<Integer>> parts, long holdMillis) {

    public PlannedFault {
        parts = parts.stream().map(List::copyOf).toList();
    }

    /// A direction from one node to another.
    public record Way(int from, int to) {

        /// Both directions between each of some nodes and each of others.
        public static List<Way> between(List<Integer> some, List<Integer> others) {
            return Stream.concat(ways(some, others).stream(), ways(others, some).stream())
                    .toList();
        }
    }

    public int victim() {
        return parts.getFirst().getFirst();
    }

    /// The nodes, in order.
    public List<Integer> all() {
        return IntStream.rangeClosed(1, nodes).boxed().toList();
    }

    /// The directions in which frames are lost.
    public List<Way> lost() {
        return fault == Fault.ONE_WAY ? ways(parts.getFirst(), parts.getLast()) : across();
    }

    /// All directions from one part to another.
    public List<Way> across() {
        if (fault == Fault.CUT_TWICE) {
            return parts.stream()
                    .flatMap(part -> around(part).stream())
                    .distinct()
                    .toList();
        }
        List<Way> across = new ArrayList<>();
        for (List<Integer> from : parts) {
            for (List<Integer> to : parts) {
                if (!from.equals(to)) {
                    across.addAll(ways(from, to));
                }
            }
        }
        return across;
    }

    /// The losses that have to be detected, from observer to peer.
    public List<Way> noticed() {
        return switch (fault) {
            case STOP, KILL, REPLACE ->
                across().stream().filter(way -> way.to() == victim()).toList();
            case CUT_TWICE, LOST_LINK -> across();
            default -> fault.isPartition() ? across() : List.of();
        };
    }

    /// All directions between some nodes and all others.
    List<Way> around(List<Integer> some) {
        return Way.between(
                some, all().stream().filter(node -> !some.contains(node)).toList());
    }

    private static List<Way> ways(List<Integer> from, List<Integer> to) {
        List<Way> ways = new ArrayList<>();
        from.forEach(sender -> to.forEach(receiver -> ways.add(new Way(sender, receiver))));
        return ways;
    }

    /// For people: `cut-2-1 1,3|2`.
    public String what() {
        String between = switch (fault) {
            case ONE_WAY -> ">";
            case CUT_TWICE -> " then ";
            default -> "|";
        };
        return fault.id() + " "
                + parts.stream()
                        .map(part -> part.stream().map(String::valueOf).collect(Collectors.joining(",")))
                        .collect(Collectors.joining(between));
    }
}
