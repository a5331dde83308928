package dev.pando.proof.simulate;

import static java.util.Objects.requireNonNull;

import dev.pando.core.Node;
import dev.pando.proof.simulate.BankAccount.Book;
import dev.pando.proof.simulate.BankAccount.Order;
import dev.pando.proof.simulate.BankAccount.Transfer;
import dev.pando.proof.simulate.BankAccount.Way;
import dev.pando.testkit.Verdict;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// The checks of the stored books after a run of [SimulatedBank].
final class BankAudit {

    private final Map<String, Book> books;
    private final int ordersBeforeRestore;
    private final List<String> violations = new ArrayList<>();

    /// @param books of all accounts
    /// @param ordersBeforeRestore those up to this number may be lost after their confirmation
    BankAudit(Map<String, Book> books, int ordersBeforeRestore) {
        this.books = books;
        this.ordersBeforeRestore = ordersBeforeRestore;
    }

    /// @param receipts the ids under which the receipt of each order was printed
    /// @param lives whether a run of a node has not crashed or shut down
    Verdict check(BankClients clients, BankHistory history, Map<Integer, Set<String>> receipts, Predicate<Node> lives) {
        violations.addAll(clients.violations());
        books.forEach((account, book) -> {
            violations.addAll(history.checkLinearizable(account, book.orders()).violations());
            checkTimers(account, book);
            books.keySet().forEach(receiver -> checkOutbox(account, receiver));
            clients.oneWay().forEach((node, sent) -> checkOneWay(account, sent, lives.test(node)));
        });
        checkReceipts(clients.orders(), receipts);
        clients.orders().forEach(this::checkOutcomes);
        return new Verdict(violations);
    }

    private void checkTimers(String account, Book book) {
        if (!book.scheduled().isEmpty()) {
            violations.add(account + " has lost the timers " + book.scheduled());
        }
        if (!book.strayTimers().isEmpty()) {
            violations.add(account + " got the timers " + book.strayTimers() + " twice or after their cancellation");
        }
    }

    private void checkOutbox(String sender, String receiver) {
        List<Integer> sent =
                numbers(book(sender).sent(), transfer -> transfer.to().equals(receiver));
        List<Integer> received =
                numbers(book(receiver).received(), transfer -> transfer.from().equals(sender));
        if (!sent.equals(received)) {
            violations.add(sender + " has sent the transfers " + sent + ", but " + receiver + " got " + received);
        }
    }

    /// A node that has ended may have lost some of its one-way orders, but not reordered them.
    private void checkOneWay(String account, List<Order> orders, boolean senderLives) {
        List<Integer> stored = book(account).orders();
        List<Integer> sent = orders.stream()
                .filter(order -> order.transfer().from().equals(account) && order.way() != Way.THROW)
                .map(Order::number)
                .filter(number -> (senderLives && number > ordersBeforeRestore) || stored.contains(number))
                .toList();
        List<Integer> handled = stored.stream().filter(sent::contains).toList();
        if (!sent.equals(handled)) {
            violations.add("a node has sent the orders " + sent + " one way, but " + account + " handled " + handled);
        }
    }

    /// Each stored order has a receipt under one id of its own, and no other order has any.
    private void checkReceipts(List<Order> orders, Map<Integer, Set<String>> receipts) {
        Set<String> taken = new HashSet<>();
        for (Order order : orders) {
            boolean stored = book(order.transfer().from()).orders().contains(order.number());
            int expected = stored && order.way() == Way.RECEIPT ? 1 : 0;
            Set<String> ids = receipts.getOrDefault(order.number(), Set.of());
            boolean mayHaveLostRuns = order.number() <= ordersBeforeRestore && ids.size() > expected;
            if ((ids.size() != expected && !mayHaveLostRuns) || !ids.stream().allMatch(taken::add)) {
                violations.add(order + " needs " + expected + " receipt with a unique id, but has " + ids);
            }
        }
    }

    /// The job of a stored order has exactly one outcome, also after a restore.
    private void checkOutcomes(Order order) {
        Book book = book(order.transfer().from());
        int expected = order.way() == Way.CHARGE && book.orders().contains(order.number()) ? 1 : 0;
        List<Integer> results = book.outcomes().stream()
                .filter(outcome -> outcome.number() == order.number())
                .map(BankAccount.Charged::result)
                .toList();
        if (results.size() != expected) {
            violations.add("order " + order.number() + " needs " + expected + " outcome of a job, but got the results "
                    + results);
        }
    }

    private Book book(String account) {
        return requireNonNull(books.get(account));
    }

    private static List<Integer> numbers(List<Transfer> transfers, Predicate<Transfer> chosen) {
        return transfers.stream().filter(chosen).map(Transfer::number).toList();
    }
}
