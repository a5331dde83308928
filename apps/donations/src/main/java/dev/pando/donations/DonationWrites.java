package dev.pando.donations;

import dev.pando.core.Token;
import dev.pando.donations.internal.imports.ErasedIds;
import dev.pando.sql.Admission;
import dev.pando.sql.FencedTable;
import dev.pando.sql.TokenFence;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// Writes donations with their clients' keys, and recognizes a donation that the ledger has under another id: one of
/// its [ClientKey], or the one that an erasure has given it ([ErasedIds]).
record DonationWrites(DonationTable table) implements FencedTable<DonationWrites.Write, Recording> {

    record Write(Entry entry, Optional<ClientKey> key) {

        String id() {
            return entry.donation().id();
        }

        Entry under(String id) {
            Donation given = entry.donation();
            var donation = new Donation(id, given.donor(), given.amount(), given.region(), given.time());
            return new Entry(donation, entry.zakat(), entry.source(), entry.node(), entry.worker(), entry.token());
        }
    }

    @Override
    public TokenFence fence() {
        return table.fence();
    }

    @Override
    public String key(Write write) {
        return table.key(write.entry());
    }

    @Override
    public Token token(Write write) {
        return table.token(write.entry());
    }

    /// Other ids are looked up second, so a row that an erasure renames in between is found under one of the two.
    @Override
    public Map<String, Recording> known(Connection connection, List<Write> writes, boolean again) throws SQLException {
        SortedMap<String, Recording> known = new TreeMap<>(table.known(connection, entries(writes), again));
        List<Write> open =
                writes.stream().filter(write -> !known.containsKey(write.id())).toList();
        Optional<ErasedIds> erased = open.stream().anyMatch(write -> ErasedIds.revealsDonor(write.id()))
                ? ErasedIds.read(connection)
                : Optional.empty();
        List<Entry> aliases = new ArrayList<>();
        open.forEach(write -> otherIds(write, erased).forEach(id -> aliases.add(write.under(id))));
        Map<String, Recording> rows = aliases.isEmpty() ? Map.of() : table.known(connection, aliases, false);
        if (rows.isEmpty()) {
            return known;
        }
        for (Write write : open) {
            Optional<Entry> existing = write.key().isPresent()
                    ? ClientKeys.DONATION.find(connection, write.key().get(), id -> row(rows, id))
                    : otherIds(write, erased).stream().findFirst().flatMap(id -> row(rows, id));
            existing.ifPresent(row -> known.put(write.id(), duplicate(row, write)));
        }
        return known;
    }

    private static List<String> otherIds(Write write, Optional<ErasedIds> erased) {
        return write.key()
                .map(key ->
                        key.ids().stream().filter(id -> !id.equals(write.id())).toList())
                .orElseGet(() -> erased.flatMap(ids -> ids.replacement(write.id())).stream()
                        .toList());
    }

    private static Optional<Entry> row(Map<String, Recording> rows, String id) {
        return rows.get(id) instanceof Recording.Duplicate found ? Optional.of(found.existing()) : Optional.empty();
    }

    private static Recording duplicate(Entry row, Write write) {
        Donation sent = write.under(row.donation().id()).donation();
        return new Recording.Duplicate(row, DonationTable.isSame(row.donation(), sent));
    }

    @Override
    public List<Recording> write(Connection connection, List<Write> writes) throws SQLException {
        List<Recording> recordings = table.write(connection, entries(writes));
        SortedMap<String, ClientKey> keys = new TreeMap<>();
        writes.forEach(write -> write.key().ifPresent(key -> keys.put(write.id(), key)));
        ClientKeys.DONATION.insert(connection, keys);
        return recordings;
    }

    @Override
    public void probe(Connection connection) throws SQLException {
        table.probe(connection);
        try (var statement = connection.createStatement()) {
            statement.executeUpdate("insert into client_key (id) select id from client_key where 1 = 0");
        }
    }

    @Override
    public Recording refused(Write write, Admission.Refused refusal) {
        return table.refused(write.entry(), refusal);
    }

    private static List<Entry> entries(List<Write> writes) {
        return writes.stream().map(Write::entry).toList();
    }
}
