package dev.pando.proof.chaos.entities;

import dev.pando.proof.chaos.entities.Account.Entry;
import dev.pando.proof.chaos.entities.Account.Journal;
import dev.pando.proof.chaos.entities.Account.Receipt;
import dev.pando.proof.chaos.entities.Answer.Status;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Compares a history with the final journals of the accounts.
///
/// A search for a linearization takes exponential time in the number of unknown outcomes, and a partition leaves
/// hundreds. Here the journal gives the only possible order, and each receipt names its place in it. The history of
/// an account is therefore linearizable exactly if each receipt matches the journal, and no operation comes before one
/// that had ended when it began. Credits have no caller, and may take effect at any time.
final class Audit {

    private final List<Exchange> history;
    private final Map<Integer, Journal> journals;
    private final Map<Long, Order> orders = new HashMap<>();
    private final TableAudit tables;

    /// By order: the entries that the order itself has made, and those of its message or timer.
    private final Map<Long, List<Place>> changes = new HashMap<>();

    private final Map<Long, List<Place>> credits = new HashMap<>();

    /// @param version of the account after the entry
    private record Place(int account, int version) {}

    /// @param rows the result of [TableAudit#QUERY]
    Audit(List<Exchange> history, Map<Integer, Journal> journals, List<String> rows) {
        this.history = history;
        this.journals = journals;
        history.forEach(exchange -> orders.put(exchange.order().id(), exchange.order()));
        this.tables = new TableAudit(orders, journals, rows);
        journals.forEach((account, journal) -> {
            int version = 0;
            for (Entry entry : journal.entries()) {
                (entry.credit() ? credits : changes)
                        .computeIfAbsent(entry.order(), _ -> new ArrayList<>())
                        .add(new Place(account, ++version));
            }
        });
    }

    /// Whether each stored transfer, hold and payment has its credit.
    boolean isDrained() {
        return tables.isDrained()
                && orders.values().stream()
                        .noneMatch(order -> order.type().hasCredit()
                                && changes.containsKey(order.id())
                                && !credits.containsKey(order.id()));
    }

    /// The sum of all balances.
    long total() {
        return journals.values().stream().mapToLong(Journal::balance).sum();
    }

    /// How late each message or timer of these orders has arrived.
    List<Double> latenessMillis(Order.Type type) {
        return journals.values().stream()
                .flatMap(journal -> journal.entries().stream())
                .filter(entry -> entry.credit()
                        && orders.containsKey(entry.order())
                        && order(entry).type() == type)
                .map(entry -> (double) entry.lateMillis())
                .toList();
    }

    List<String> violations() {
        List<String> found = new ArrayList<>(tables.violations());
        checkSum(found);
        for (Exchange exchange : history) {
            if (exchange.order().type().isPayment()) {
                checkPayment(exchange, found);
            } else {
                checkEffects(exchange, found);
            }
        }
        checkRefusals(found);
        journals.forEach((account, journal) -> checkCredits(account, journal, found));
        history.stream()
                .collect(Collectors.groupingBy(exchange -> exchange.order().account()))
                .forEach((account, exchanges) -> {
                    checkReceipts(exchanges, journals.getOrDefault(account, Journal.EMPTY), found);
                    checkRealTime(exchanges, found);
                });
        return found;
    }

    private Order order(Entry entry) {
        return Objects.requireNonNull(orders.get(entry.order()));
    }

    private List<Place> changesOf(Order order) {
        return changes.getOrDefault(order.id(), List.of());
    }

    private void checkSum(List<String> found) {
        long deposited = orders.values().stream()
                .filter(order ->
                        tables.hasCommitted(order) || (!order.type().hasCredit() && changes.containsKey(order.id())))
                .mapToLong(Order::cents)
                .sum();
        if (total() != deposited) {
            found.add("the sum of all balances is " + total() + " cents, but " + deposited + " were deposited");
        }
    }

    private void checkPayment(Exchange exchange, List<String> found) {
        boolean committed = tables.hasCommitted(exchange.order());
        if (committed ? exchange.answer().hasNoEffect() : exchange.answer().isConfirmed()) {
            found.add(exchange + (committed ? " is refused and applied" : " is confirmed and lost"));
        }
    }

    /// A request must not fail for the constraint of a neighbour in its transaction.
    private void checkRefusals(List<String> found) {
        Set<Long> redeemed = orders.values().stream()
                .filter(order -> order.type() == Order.Type.REDEEM && changes.containsKey(order.id()))
                .map(Order::voucher)
                .collect(Collectors.toSet());
        for (Exchange exchange : history) {
            if (exchange.order().type() == Order.Type.REDEEM
                    && exchange.answer().status() == Status.REFUSED
                    && !redeemed.contains(exchange.order().voucher())) {
                found.add(exchange + " is refused, although its voucher is free");
            }
        }
    }

    private void checkEffects(Exchange exchange, List<String> found) {
        Order order = exchange.order();
        List<Place> changed = changesOf(order);
        List<Place> credited = credits.getOrDefault(order.id(), List.of());
        if (changed.size() > 1) {
            found.add(exchange + " is applied twice: " + changed);
        } else if (changed.isEmpty()
                && exchange.answer().isConfirmed()
                && !order.type().isRead()) {
            found.add(exchange + " is confirmed and lost");
        } else if (!changed.isEmpty() && exchange.answer().hasNoEffect()) {
            found.add(exchange + " is refused and applied: " + changed);
        } else if (credited.size() != (order.type().hasCredit() ? changed.size() : 0)
                || credited.stream().anyMatch(place -> place.account() != order.to())) {
            found.add(exchange + " has the debits " + changed + " and the credits " + credited);
        }
    }

    /// Checks that no timer is early, that nothing is late by more than any fault explains, and that the messages of
    /// each sender arrive in order.
    private void checkCredits(int account, Journal journal, List<String> found) {
        Map<Integer, Integer> lastVersionOfSender = new HashMap<>();
        for (Entry entry : journal.entries()) {
            if (!orders.containsKey(entry.order())) {
                found.add("account " + account + " has an entry without an order: " + entry);
            } else if (entry.credit()) {
                Order order = order(entry);
                if (entry.lateMillis() < 0 || entry.lateMillis() > Clients.RECOVERY_TIMEOUT.toMillis()) {
                    found.add("the credit of " + order + " has arrived " + entry.lateMillis() + " ms after it was due");
                }
                if (order.type() == Order.Type.TRANSFER && !changesOf(order).isEmpty()) {
                    int version = changesOf(order).getFirst().version();
                    if (lastVersionOfSender.merge(order.account(), version, Math::max) > version) {
                        found.add("the credit of " + order + " was overtaken by a later one of its sender");
                    }
                }
            }
        }
    }

    private static void checkReceipts(List<Exchange> exchanges, Journal journal, List<String> found) {
        List<Receipt> states = new ArrayList<>(List.of(Journal.EMPTY.receipt()));
        for (Entry entry : journal.entries()) {
            states.add(new Receipt(states.size(), states.getLast().balance() + entry.cents(), entry.order()));
        }
        for (Exchange exchange : exchanges) {
            Order order = exchange.order();
            exchange.answer()
                    .receipt()
                    .filter(receipt -> receipt.version() >= states.size()
                            || !states.get(receipt.version()).equals(receipt)
                            || (!order.type().isRead() && receipt.lastOrder() != order.id()))
                    .ifPresent(_ -> found.add("not linearizable: " + exchange + " has seen a state that is lost"));
        }
    }

    private void checkRealTime(List<Exchange> exchanges, List<String> found) {
        // For each time, the operation with the highest version among those that had ended by then.
        NavigableMap<Long, Exchange> newest = new TreeMap<>();
        exchanges.stream()
                .filter(exchange -> exchange.answer().receipt().isPresent())
                .sorted(Comparator.comparingLong(Exchange::endedNanos))
                .forEachOrdered(exchange -> {
                    if (newest.isEmpty()
                            || version(exchange) > version(newest.lastEntry().getValue())) {
                        newest.put(exchange.endedNanos(), exchange);
                    }
                });
        for (Exchange exchange : exchanges) {
            Map.Entry<Long, Exchange> before = newest.lowerEntry(exchange.invokedNanos());
            if (before != null && precedes(exchange, version(before.getValue()))) {
                found.add("not linearizable: " + exchange + " is stale, because it began after " + before.getValue());
            }
        }
    }

    /// Whether an operation has started from an older state than this version.
    private boolean precedes(Exchange exchange, int version) {
        return exchange.order().type().isRead()
                ? exchange.answer().isConfirmed() && version(exchange) < version
                : changesOf(exchange.order()).stream().anyMatch(place -> place.version() <= version);
    }

    private static int version(Exchange confirmed) {
        return confirmed.answer().receipt().orElseThrow().version();
    }
}
