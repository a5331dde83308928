package dev.pando.sql.internal.entities.jdbc;

import dev.pando.sql.internal.entities.Deployment;
import dev.pando.sql.internal.entities.EntityStore.Holder;
import dev.pando.sql.internal.entities.Leaseholder;
import dev.pando.sql.internal.entities.MembershipStore;
import dev.pando.sql.internal.entities.Packet;
import dev.pando.sql.internal.jdbc.Database.Mode;
import dev.pando.sql.internal.jdbc.Lazy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/// Leases, builds and packets in a SQL database.
final class JdbcMembershipStore implements MembershipStore {

    /// Under 2 seconds. It is odd, so that it does not always fall into the pause between two retries of a write.
    private static final int RENEWALS_PER_STALL_CHECK = 7;

    private final Lazy<ClusterDatabase> database;
    private final AtomicLong renewals = new AtomicLong();

    JdbcMembershipStore(Lazy<ClusterDatabase> database) {
        this.database = database;
    }

    @Override
    public Renewal renew(Holder holder, Duration lease) {
        if (database().isPostgres()) {
            var renewal = new PostgresRenewal(
                    database().cluster(), holder, lease, renewals.incrementAndGet() % RENEWALS_PER_STALL_CHECK == 0);
            return database().runScript(Mode.SELF_CONTAINED_RENEWAL, renewal::run);
        }
        return database().run(Mode.UNSYNCED_WRITE, (sql, cluster) -> {
            var shards = new ShardTable(sql, cluster);
            shards.renew(holder, lease);
            return new Renewal(
                    shards.heldBy(holder),
                    new ClusterTable(sql, cluster).checkpoint(holder),
                    Columns.instant(sql.clock()),
                    new LeaseholderTable(sql, cluster).leases(),
                    new PacketTable(sql, cluster).hasPackets(holder));
        });
    }

    @Override
    public void announce(Holder holder, Leaseholder.Profile profile) {
        var _ = database().run(Mode.UNSYNCED_WRITE, (sql, cluster) -> {
            new LeaseholderTable(sql, cluster).announce(holder, profile);
            return true;
        });
    }

    @Override
    public List<Leaseholder> members() {
        return database().run(Mode.READ, (sql, cluster) -> new LeaseholderTable(sql, cluster).members());
    }

    @Override
    public List<Deployment> deployments(int after) {
        return database().run(Mode.READ, (sql, cluster) -> new BuildTable(sql, cluster).after(after));
    }

    @Override
    public boolean append(Deployment next) {
        return database().run(Mode.WRITE, (sql, cluster) -> new BuildTable(sql, cluster).append(next));
    }

    @Override
    public List<Packet> exchange(Holder holder, List<Packet> sent) {
        if (database().isPostgres()) {
            var exchange = new PostgresExchange(database().cluster(), holder, sent);
            return database().runScript(Mode.SELF_CONTAINED, exchange::run);
        }
        return database()
                .run(Mode.UNSYNCED_WRITE, (sql, cluster) -> new PacketTable(sql, cluster).exchange(holder, sent));
    }

    @Override
    public boolean purgePackets() {
        return database()
                .run(Mode.WRITE, (sql, cluster) -> new PacketTable(sql, cluster).purge(JdbcAdminStore.PURGE_ROWS_MAX));
    }

    @Override
    public void leave(Holder holder) {
        if (database.ifOpened().isEmpty()) {
            return;
        }
        var _ = database().run(Mode.UNSYNCED_WRITE, (sql, cluster) -> {
            new ShardTable(sql, cluster).leave(holder);
            return true;
        });
    }

    private ClusterDatabase database() {
        return database.get();
    }
}
