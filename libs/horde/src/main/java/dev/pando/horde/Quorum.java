package dev.pando.horde;

import dev.pando.cluster.ClusterConfig;
import dev.pando.core.NodeName;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/// A set of voters. Children run only on nodes that see more than half of them. See [Placement#withQuorum].
///
/// ```java
/// Placement placement = Placement.quorum("shop-0", "shop-1", "shop-2");
/// ```
///
/// A voter must keep its name across restarts, as the pod of a StatefulSet does.
///
/// Every configured voter counts, even one that cannot be reached or has never joined. So at most one side of a
/// partition has a majority. Choose an odd number: 4 voters need 3, just as 5 do, and an even split would stop all
/// children.
///
/// The majority takes over the children of a missing node only after the margin. By then that node has stopped
/// them itself: it detects the partition within 7 seconds, and gives its children the grace period to stop. The
/// default margin of 10 seconds leaves 3 seconds for that. A child's own [dev.pando.core.ChildSpec#shutdown] can
/// only shorten this time.
///
/// Nodes with a longer [ClusterConfig#failureTimeout(Duration)] detect a partition later, and need
/// [#forFailureTimeout]. For a node of another region the margin grows by itself, to 24 seconds by default.
///
/// @param voters in order of their names
/// @param margin how long a node must be missing before others take over its children
/// @param grace how long a child may take to stop before it is killed
public record Quorum(List<NodeName> voters, Duration margin, Duration grace) {

    private static final Duration DETECTION_TIME = Duration.ofSeconds(7);
    private static final Duration MARGIN = Duration.ofSeconds(10);
    private static final Duration GRACE = Duration.ofSeconds(3);

    public Quorum {
        TreeSet<NodeName> sorted = new TreeSet<>(voters);
        if (sorted.isEmpty()) {
            throw new IllegalArgumentException("no voters: name the nodes that decide, such as three of them");
        }
        if (sorted.size() < voters.size()) {
            throw new IllegalArgumentException("voters " + voters + ": name each once");
        }
        if (grace.isNegative()) {
            throw new IllegalArgumentException("a grace of " + grace + ": it must not be negative");
        }
        if (margin.compareTo(grace.plus(DETECTION_TIME)) < 0) {
            throw new IllegalArgumentException("a margin of " + margin + " with a grace of " + grace
                    + ": a node may need " + DETECTION_TIME + " to detect a partition, so the margin must be at least "
                    + grace.plus(DETECTION_TIME));
        }
        voters = List.copyOf(sorted);
    }

    public static Quorum of(NodeName... voters) {
        return new Quorum(Arrays.asList(voters), MARGIN, GRACE);
    }

    /// As [#of(NodeName...)], with names such as `alpha` or `alpha@host`.
    ///
    /// @since 0.5
    public static Quorum of(String voter, String... others) {
        return of(Stream.concat(Stream.of(voter), Arrays.stream(others))
                .map(NodeName::of)
                .toArray(NodeName[]::new));
    }

    /// Sets how long the majority waits before a failover.
    public Quorum margin(Duration longer) {
        return new Quorum(voters, longer, grace);
    }

    /// Sets how long children may take to stop. A longer grace period needs a longer margin.
    public Quorum grace(Duration other) {
        return new Quorum(voters, margin, other);
    }

    /// Sets a margin that is long enough for nodes with this [ClusterConfig#failureTimeout(Duration)].
    ///
    /// The margin of each node has to fit the longest timeout in the cluster. So raise the margin on all nodes
    /// first, and the timeout afterwards.
    public Quorum forFailureTimeout(Duration timeout) {
        Duration noticed =
                DETECTION_TIME.multipliedBy(timeout.toMillis()).dividedBy(ClusterConfig.FAILURE_TIMEOUT.toMillis());
        Duration needed = noticed.plus(grace);
        return needed.compareTo(margin) > 0 ? margin(needed) : this;
    }

    /// How many voters a node has to see.
    public int majority() {
        return voters.size() / 2 + 1;
    }

    /// Whether these nodes include a majority of the voters.
    public boolean isMetBy(Collection<NodeName> nodes) {
        return voters.stream().filter(nodes::contains).count() >= majority();
    }
}
