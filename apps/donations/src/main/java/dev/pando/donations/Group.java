package dev.pando.donations;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Comparator;
import org.jdbi.v3.core.statement.Query;

/// The key of the ledger's sums. All nodes lock groups in their natural order, so they cannot deadlock.
record Group(String currency, String region, String source) implements Comparable<Group> {

    /// Selects the groups of a [DonationQuery] that [#bind] has bound, from the table with the alias `g`.
    static final String FILTER = """
        g.source = coalesce(cast(:source as varchar(100)), g.source)
        and g.currency = coalesce(cast(:currency as varchar(3)), g.currency)
        and g.region = coalesce(cast(:region as varchar(100)), g.region)
        """;

    private static final Comparator<Group> ORDER =
            Comparator.comparing(Group::currency).thenComparing(Group::region).thenComparing(Group::source);

    static Group of(Entry entry) {
        Donation donation = entry.donation();
        return new Group(donation.amount().getCurrencyUnit().getCode(), donation.region(), entry.source());
    }

    static Group of(ResultSet row) throws SQLException {
        return new Group(row.getString("currency"), row.getString("region"), row.getString("source"));
    }

    static Query bind(Query select, DonationQuery query) {
        return select.bind("source", query.source().orElse(null))
                .bind("currency", query.currency().orElse(null))
                .bind("region", query.region().orElse(null));
    }

    @Override
    public int compareTo(Group other) {
        return ORDER.compare(this, other);
    }
}
