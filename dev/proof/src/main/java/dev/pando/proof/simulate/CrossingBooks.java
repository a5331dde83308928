package dev.pando.proof.simulate;

import dev.pando.core.ExitReason;
import dev.pando.core.Node;
import dev.pando.proof.simulate.CrossingAccount.Page;
import dev.pando.proof.simulate.CrossingAccount.Receipt;
import dev.pando.proof.simulate.CrossingAccount.Way;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// The requests of [SimulatedCrossing] to one account, their replies, and the checks against them.
final class CrossingBooks {

    private final String id;
    private final Map<Integer, Way> calls = new LinkedHashMap<>();
    private final Map<Integer, Receipt> receipts = new LinkedHashMap<>();
    private final Map<Node, List<Integer>> casts = new LinkedHashMap<>();
    private final List<Page> reads = new ArrayList<>();
    private final List<String> wrong = new ArrayList<>();
    private int confirmedLength;

    CrossingBooks(String id) {
        this.id = id;
    }

    String id() {
        return id;
    }

    // ---- what clients note

    void called(int number, Way way) {
        calls.put(number, way);
    }

    void answered(int number, Receipt receipt) {
        Receipt first = receipts.putIfAbsent(number, receipt);
        if (receipt.number() != number || (first != null && !first.equals(receipt))) {
            wrong.add("request " + number + " was answered " + receipt + " after " + first);
        }
        confirmedLength = Math.max(confirmedLength, receipt.position() + 1);
    }

    void cast(Node sender, int number) {
        casts.computeIfAbsent(sender, _ -> new ArrayList<>()).add(number);
    }

    /// How many numbers a read that begins now has to find.
    int confirmedLength() {
        return confirmedLength;
    }

    void read(Page page, int lengthMin) {
        if (page.numbers().size() < lengthMin) {
            wrong.add("a read of " + id + " is stale: " + page.numbers().size() + " of " + lengthMin + " numbers");
        }
        confirmedLength = Math.max(confirmedLength, page.numbers().size());
        reads.add(page);
    }

    void failed(String request, ExitReason reason) {
        wrong.add("the router gave up " + request + " to " + id + ": " + reason.describe());
    }

    // ---- checks

    /// Checks the account as the later build reads it at the end.
    ///
    /// @param survived whether a sender has been up ever since its casts
    List<String> check(Page last, Predicate<Node> survived) {
        Set<Integer> entered = new LinkedHashSet<>();
        last.numbers().stream()
                .filter(number -> !entered.add(number))
                .forEach(number -> wrong.add(describe(number) + " is in " + id + " twice"));
        receipts.values().forEach(receipt -> checkReceipt(receipt, last));
        calls.forEach((number, way) -> checkTimer(number, way, entered));
        casts.forEach((sender, numbers) -> checkCasts(numbers, last, survived.test(sender)));
        reads.forEach(page -> checkRead(page, last));
        return wrong;
    }

    private void checkReceipt(Receipt receipt, Page last) {
        if (last.numbers().indexOf(receipt.number()) != receipt.position()) {
            wrong.add("request " + receipt.number() + " was answered and is lost from its place in " + id);
        } else if (receipt.marked() != last.marks().contains(receipt.number())) {
            wrong.add("the later build's field of " + id + " is wrong about " + receipt);
        }
    }

    private void checkTimer(int number, Way way, Set<Integer> entered) {
        if (way == Way.THROW && (entered.contains(number) || entered.contains(-number))) {
            wrong.add("request " + number + " has thrown, and has left its change or its timer in " + id);
        } else if (way == Way.TIMER && entered.contains(number) != entered.contains(-number)) {
            wrong.add("request " + number + " and its timer disagree in " + id + ": only "
                    + describe(entered.contains(number) ? number : -number) + " is there");
        }
    }

    /// A sender that is gone may have lost its last casts.
    private void checkCasts(List<Integer> sent, Page last, boolean all) {
        List<Integer> handled =
                last.numbers().stream().filter(sent::contains).distinct().toList();
        if (!handled.equals(all ? sent : sent.subList(0, handled.size()))) {
            wrong.add("the casts " + sent + " are in " + id + " as " + handled);
        }
    }

    private void checkRead(Page page, Page last) {
        int length = page.numbers().size();
        if (page.serial() != last.serial()
                || length > last.numbers().size()
                || !page.numbers().equals(last.numbers().subList(0, length))) {
            wrong.add("a read of " + id + " has seen a state that is lost: " + page);
        }
    }

    private static String describe(int number) {
        return number < 0 ? "the timer of request " + -number : "request " + number;
    }
}
