package dev.pando.proof.chaos.entities;

import dev.pando.proof.chaos.entities.Account.Journal;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Derives from the final journals which rows the [Tables] must have, and compares. A payment's row commits with its
/// message, so it also decides the transactions whose outcome no client knows.
final class TableAudit {

    /// Reads all rows in one snapshot, each as in `balances(1,2,30)`.
    static final String QUERY = Stream.of("balances", "entries", "vouchers", "payments", "totals")
            .map(table -> "select '" + table + "' || t::text from " + table + " t")
            .collect(Collectors.joining(" union all "));

    private static final String PAYMENTS = "payments";

    /// How much more often each row is stored than the journals explain. Has no zeros.
    private final Map<String, Integer> surplus = new TreeMap<>();

    private final Set<String> stored;
    private final Map<Integer, Long> totals = new TreeMap<>();

    TableAudit(Map<Long, Order> orders, Map<Integer, Journal> journals, List<String> rows) {
        stored = Set.copyOf(rows);
        rows.forEach(row -> surplus.merge(row, 1, Integer::sum));
        journals.forEach((account, journal) -> {
            if (new Account(account).writes() && !journal.entries().isEmpty()) {
                expectJournal(account, journal);
            }
            journal.entries().stream()
                    .flatMap(entry -> Stream.ofNullable(orders.get(entry.order())))
                    .forEach(order -> expectOrder(account, order));
        });
        totals.forEach((id, cents) -> expect("totals", id, cents));
        surplus.values().removeIf(count -> count == 0);
    }

    private void expectJournal(int account, Journal journal) {
        int version = 0;
        for (Account.Entry entry : journal.entries()) {
            expect("entries", account, ++version, entry.order());
        }
        expect("balances", account, version, journal.balance());
    }

    private void expectOrder(int account, Order order) {
        switch (order.type()) {
            case REDEEM -> expect("vouchers", order.voucher(), order.id());
            case DEADLOCK ->
                List.of(order.cents(), order.cents() ^ 1)
                        .forEach(id -> totals.merge(id, (long) order.cents(), Long::sum));
            case PAY, PAY_ROLLED_BACK -> expect(PAYMENTS, order.id(), account);
            default -> {}
        }
    }

    private void expect(String table, long... columns) {
        surplus.merge(row(table, columns), -1, Integer::sum);
    }

    private static String row(String table, long... columns) {
        return LongStream.of(columns).mapToObj(Long::toString).collect(Collectors.joining(",", table + "(", ")"));
    }

    boolean hasCommitted(Order payment) {
        return stored.contains(row(PAYMENTS, payment.id(), payment.account()));
    }

    /// Whether the message of each committed payment has been handled.
    boolean isDrained() {
        return surplus.entrySet().stream().noneMatch(row -> row.getKey().startsWith(PAYMENTS) && row.getValue() > 0);
    }

    List<String> violations() {
        return surplus.entrySet().stream()
                .map(row -> describe(row.getKey(), row.getValue() > 0))
                .toList();
    }

    private static String describe(String row, boolean isSurplus) {
        if (row.startsWith(PAYMENTS)) {
            return "the message of " + row
                    + (isSurplus ? " is committed and lost" : " is handled more often than it was committed");
        }
        return "the row " + row + (isSurplus ? " matches no state" : " of a state is missing");
    }
}
