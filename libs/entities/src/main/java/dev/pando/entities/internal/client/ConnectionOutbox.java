package dev.pando.entities.internal.client;

import static java.util.Objects.requireNonNull;

import dev.pando.Ask;
import dev.pando.Entity;
import dev.pando.EntityException;
import dev.pando.EntityException.Reason;
import dev.pando.Outbox;
import dev.pando.core.StateStoreException;
import dev.pando.core.wire.WireException;
import dev.pando.entities.internal.base.Address;
import dev.pando.entities.internal.base.Environment;
import dev.pando.entities.internal.base.Payloads;
import dev.pando.entities.internal.base.StoredText;
import dev.pando.entities.internal.base.StoredTrace;
import dev.pando.entities.internal.shard.ShardGroup;
import dev.pando.entities.internal.shard.ShardGroups;
import dev.pando.sql.internal.entities.EntityStore;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The [Outbox] of one connection. It inserts straight into the receivers' inboxes. Their readers follow no sequence,
/// so a message may commit long after those with higher numbers.
public final class ConnectionOutbox implements Outbox {

    private static final Logger log = LoggerFactory.getLogger(ConnectionOutbox.class);

    /// The poller finds the others, with back-pressure.
    private static final int WAKE_UPS_MAX = 1000;

    private final Environment environment;
    private final ShardGroups groups;
    private final Connection connection;

    /// Each outbox is a sender of its own, because a failing message holds back the later ones of its sender.
    private final String name;

    private final Map<String, EntityStore.Sender> sendersByRegion = new TreeMap<>();
    private final Set<Address> receivers = new LinkedHashSet<>();

    public ConnectionOutbox(Environment environment, ShardGroups groups, Connection connection) {
        this.environment = environment;
        this.groups = groups;
        this.connection = connection;
        this.name = "outbox " + HexFormat.of().toHexDigits(environment.random().nextLong());
    }

    @Override
    public <E extends Entity<?, ?>> void send(E receiver, Ask<E, ?> message) {
        requireNonNull(receiver, "receiver");
        requireNonNull(message, "message");
        try {
            Address address = environment.kinds().addressOf(receiver, message);
            byte[] payload = Payloads.write(environment.node(), message);
            senderTo(address.region()).send(address.key(), payload, StoredTrace.here(), environment.now());
            if (receivers.size() < WAKE_UPS_MAX) {
                receivers.add(address);
            }
        } catch (WireException | IllegalArgumentException e) {
            throw failure(Reason.REJECTED, receiver, e);
        } catch (SQLException | StateStoreException e) {
            throw failure(Reason.UNAVAILABLE, receiver, e);
        }
    }

    private static EntityException failure(Reason reason, Entity<?, ?> receiver, Exception cause) {
        return new EntityException(
                reason,
                "the outbox cannot store a message to " + StoredText.error(receiver.toString()) + ": "
                        + cause.getMessage(),
                cause);
    }

    private EntityStore.Sender senderTo(String region) throws SQLException {
        EntityStore.Sender sender = sendersByRegion.get(region);
        if (sender == null) {
            sender = groupOf(region).database().store().sender(connection, name);
            sendersByRegion.put(region, sender);
        }
        return sender;
    }

    /// The link between two regions deduplicates by rising numbers, and would drop a message that commits late.
    private ShardGroup groupOf(String region) {
        return groups.of(region)
                .orElseThrow(() -> new IllegalArgumentException("this node does not run " + Address.describe(region)
                        + ". Send the message to an entity in the connection's database, and let that pass it on"));
    }

    /// Spares the receivers the wait for the poller. Call it after the commit.
    public void wakeReceivers() {
        try {
            receivers.forEach(receiver -> groupOf(receiver.region()).shards().wake(receiver.key()));
        } catch (RuntimeException e) {
            log.debug("the node's entities are not running, so the poller delivers the messages", e);
        }
        receivers.clear();
    }
}
