package dev.pando.sql.internal.entities.jdbc;

import dev.pando.sql.internal.entities.EntityStore.Holder;
import dev.pando.sql.internal.entities.Leaseholder;
import dev.pando.sql.internal.entities.MembershipStore.Leased;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// The leases of a cluster as a list of its running nodes, with their profiles.
record LeaseholderTable(Statements sql, int cluster) {

    private static final String CURRENT = " from pando_entity_lease l where l.cluster = ? and " + ShardTable.LEASED;
    private static final String SEPARATOR = "/";

    void announce(Holder holder, Leaseholder.Profile profile) throws SQLException {
        var _ = sql.update(
                "update pando_entity_lease set address = ?, kinds = ?, queues = ?, build = ?"
                        + " where cluster = ? and holder = ?",
                profile.address(),
                String.join(SEPARATOR, profile.kinds()),
                String.join(SEPARATOR, profile.queues()),
                profile.build().orElse(null),
                cluster,
                holder.id());
    }

    List<Leased> leases() throws SQLException {
        return sql.list(
                "select holder, ends_at, kinds is not null" + CURRENT,
                row -> new Leased(row.getLong(1), Columns.instant(row.getLong(2)), row.getBoolean(3)),
                cluster);
    }

    List<Leaseholder> members() throws SQLException {
        return sql.list(
                "select holder, node, address, kinds, build, coalesce(queues, '') as queues" + CURRENT
                        + " order by holder",
                row -> new Leaseholder(new Holder(row.getLong("holder"), row.getString("node")), profile(row)),
                cluster);
    }

    private static Optional<Leaseholder.Profile> profile(ResultSet row) throws SQLException {
        String kinds = row.getString("kinds");
        if (kinds == null) {
            return Optional.empty();
        }
        return Optional.of(new Leaseholder.Profile(
                row.getString("address"),
                names(kinds),
                names(row.getString("queues")),
                Optional.ofNullable(row.getString("build"))));
    }

    private static SortedSet<String> names(String joined) {
        return Arrays.stream(joined.split(SEPARATOR, -1))
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
