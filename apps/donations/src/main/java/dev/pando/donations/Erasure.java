package dev.pando.donations;

import dev.pando.donations.internal.imports.ErasedIds;
import java.sql.SQLException;
import java.text.Normalizer;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.PreparedBatch;

/// Removes a donor's name, and the hashes that could confirm it, in one transaction.
record Erasure(Handle handle) {

    /// Characters that are the same in every canonically equivalent spelling. The Kelvin sign is equivalent to `K`.
    private static final Pattern INVARIANT_RUN = Pattern.compile("(?:[A-JL-Za-z0-9 ](?!\\p{M}))+");

    private record Row(String id, String donor, String worker) {

        boolean isErased() {
            return donor.equals(Donor.ERASED.name());
        }
    }

    /// Returns how many donations had the name.
    long erase(String name, Optional<String> author, Instant now) throws SQLException {
        LedgerLock.lock(handle);
        List<Row> rows = rowsOf(name);
        List<Row> named = rows.stream().filter(row -> !row.isErased()).toList();
        try (PreparedBatch names = handle.prepareBatch("update donation set donor = ? where id = ?")) {
            named.forEach(row -> names.add(Donor.ERASED.name(), row.id()));
            names.execute();
        }
        replaceIds(rows);
        handle.createUpdate("insert into erasure (author, donations, erased_at) values (:author, :donations, :now)")
                .bind("author", author.orElse(null))
                .bind("donations", named.size())
                .bind("now", now.truncatedTo(ChronoUnit.SECONDS).toString())
                .execute();
        return named.size();
    }

    /// The rows with the name in any Unicode normalization form, and those that were erased before: release 0.2 has
    /// left their ids. SQL has no portable normalization, so it only narrows the search.
    private List<Row> rowsOf(String name) {
        String decomposed = decomposed(name);
        String invariant = INVARIANT_RUN
                .matcher(decomposed)
                .results()
                .map(MatchResult::group)
                .max(Comparator.comparingInt(String::length))
                .orElse("");
        return handle.createQuery("select id, donor, worker from donation where donor like :like or donor = :erased")
                .bind("like", "%" + invariant + "%")
                .bind("erased", Donor.ERASED.name())
                .setFetchSize(Ledger.FETCH_ROWS)
                .map((row, _) -> new Row(row.getString("id"), row.getString("donor"), row.getString("worker")))
                .withStream(all -> all.filter(
                                row -> row.isErased() || decomposed(row.donor()).equals(decomposed))
                        // All erasures lock their rows in the same order.
                        .sorted(Comparator.comparing(Row::id))
                        .toList());
    }

    private static String decomposed(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFD);
    }

    private void replaceIds(List<Row> rows) throws SQLException {
        List<Row> revealing =
                rows.stream().filter(row -> ErasedIds.revealsDonor(row.id())).toList();
        if (revealing.isEmpty()) {
            return;
        }
        ErasedIds ids = ErasedIds.readOrCreate(handle.getConnection());
        Set<String> taken = new HashSet<>(rows.stream().map(Row::id).toList());
        try (PreparedBatch donations = handle.prepareBatch("update donation set id = ?, worker = ? where id = ?");
                PreparedBatch refunds =
                        handle.prepareBatch("update adjustment set donation_id = ? where donation_id = ?");
                PreparedBatch claims =
                        handle.prepareBatch("update import_row set id = ? where id = ? and kind = 'DONATION'");
                PreparedBatch fences = handle.prepareBatch("delete from token_fence where fence_key = ?")) {
            for (Row row : revealing) {
                String id = ids.replacement(row.id())
                        // Release 0.2 does not recognize an erased row, and may have imported it a second time.
                        .filter(replacement -> !taken.contains(replacement))
                        .or(() -> ErasedIds.random().replacement(row.id()))
                        .orElseThrow();
                // The worker of an imported row is the sum of the hashes in its file.
                donations.add(id, ids.hash(row.worker()), row.id());
                refunds.add(id, row.id());
                claims.add(id, row.id());
                fences.add(row.id());
            }
            donations.execute();
            refunds.execute();
            claims.execute();
            fences.execute();
        }
    }
}
