package dev.pando.cluster.discovery;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/// Finds nodes in a [NodeTable]. Applications use `DatabaseDiscovery`.
///
/// @hidden
public final class TableDiscovery implements DiscoveryStrategy {

    private final Function<Seat, Registration> registrations;

    TableDiscovery(Function<Seat, Registration> registrations) {
        this.registrations = registrations;
    }

    /// Publishes only this node's address, and leaves authentication to the cluster's configuration.
    public static TableDiscovery of(NodeTable table, String cluster) {
        return new TableDiscovery(seat -> new Registration(
                table,
                new NodeTable.Row(cluster, seat.listens(), seat.node().toString(), Optional.empty()),
                seat.host()));
    }

    @Override
    public String name() {
        return "the database";
    }

    @Override
    public Duration interval() {
        return NodeTable.RENEWAL_INTERVAL;
    }

    /// After an outage all rows are stale, and a node that starts then sees no peers until they have renewed.
    @Override
    public Duration backoffMax() {
        return interval();
    }

    @Override
    public Discovery open(Seat seat) {
        return registrations.apply(seat);
    }
}
