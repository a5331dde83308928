package dev.pando.proof.chaos.donations;

import dev.pando.proof.chaos.donations.Books.Finding;
import dev.pando.proof.chaos.donations.Books.Row;
import dev.pando.proof.chaos.donations.Books.Wrong;
import dev.pando.proof.chaos.donations.ClientLine.Total;
import dev.pando.proof.chaos.donations.ClientLine.Totals;
import dev.pando.proof.chaos.donations.ClientLine.Tried;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// The checks of the [Books].
///
/// A key has at most two contents: that of [Errand#GIVE], and afterwards that of [Errand#REUSE]. An answer of 200
/// or 201 promises that this content is the ledger's row. 202 promises only that it is the row or a conflict. So
/// the second content may become the row if the first one has had no answer but 202.
final class Audit {

    private static final String ERASED = "[erased]";
    private static final List<Errand> CONTENTS = List.of(Errand.GIVE, Errand.REUSE);
    private static final int TOO_MANY = 429;
    private static final int UNAVAILABLE = 503;

    private final IntFunction<Gift> gifts;
    private final Map<Integer, List<Tried>> tries;
    private final Map<Integer, List<Row>> conflicts = new HashMap<>();
    private final List<Finding> findings = new ArrayList<>();

    Audit(IntFunction<Gift> gifts, Map<Integer, List<Tried>> tries, List<Row> conflicts) {
        this.gifts = gifts;
        this.tries = tries;
        conflicts.forEach(conflict -> file(conflict, this.conflicts));
    }

    /// Checks the answers, rows and conflicts of each donation. Call it once.
    List<Finding> donations(int count, List<Row> ledger) {
        Map<Integer, List<Row>> rows = new HashMap<>();
        ledger.forEach(row -> file(row, rows));
        TreeSet<Integer> numbers = new TreeSet<>(rows.keySet());
        numbers.addAll(conflicts.keySet());
        IntStream.rangeClosed(1, count).forEach(numbers::add);
        for (int number : numbers) {
            Gift gift = gifts.apply(number);
            List<Row> own = rows.getOrDefault(number, List.of());
            answers(gift, number <= count);
            rows(gift, own);
            conflicts(gift, own);
            if (has(gift, Errand.ERASE, Tried::isGood)
                    && own.stream().anyMatch(row -> !row.donor().equals(ERASED))) {
                report(Wrong.NOT_ERASED, gift, "has its donor's name in the ledger after the erasure");
            }
        }
        return findings;
    }

    private void file(Row row, Map<Integer, List<Row>> byNumber) {
        OptionalInt number = row.donor().equals(ERASED) ? erasedGift(row) : Gift.numberOf(row.donor());
        if (number.isPresent()) {
            byNumber.computeIfAbsent(number.getAsInt(), _ -> new ArrayList<>(1)).add(row);
        } else {
            findings.add(new Finding(Wrong.INTRUDED, 0, "a donation is in the ledger that no client has sent"));
        }
    }

    /// A run erases only donors whose amounts differ.
    private OptionalInt erasedGift(Row row) {
        return tries.keySet().stream()
                .map(gifts::apply)
                .filter(gift -> has(gift, Errand.ERASE, _ -> true) && row.has(gift, Errand.GIVE))
                .mapToInt(Gift::number)
                .findFirst();
    }

    private void answers(Gift gift, boolean isPlanned) {
        List<Tried> all = tries.getOrDefault(gift.number(), List.of());
        all.forEach(tried -> answer(gift, tried));
        long created = all.stream()
                .filter(tried -> tried.errand() == Errand.GIVE && tried.status() == Books.CREATED)
                .count();
        if (created > 1) {
            report(Wrong.CREATED_TWICE, gift, "was answered with 201 " + created + " times");
        }
        for (Errand errand : Errand.values()) {
            boolean asked = errand == Errand.GIVE || has(gift, errand, _ -> true);
            if (asked && isPlanned && !has(gift, errand, Tried::isFinal)) {
                report(Wrong.UNSETTLED, gift, "had no final answer (" + errand + ")");
            }
        }
    }

    private void answer(Gift gift, Tried tried) {
        boolean isReuse = tried.errand() == Errand.REUSE;
        boolean mayBeRefused = isReuse || gift.kind() == Gift.Kind.INVALID;
        boolean mayBeTaken = isReuse ? tried.isJournaled() || isOnlyJournaled(gift) : !mayBeRefused;
        boolean showsAmount = tried.errand() != Errand.STATUS && tried.errand() != Errand.ERASE;
        String sent = gift.text(tried.errand());
        String answer = "was answered with " + tried.status() + " on node" + tried.node();
        if (tried.isRefused() && !mayBeRefused) {
            report(Wrong.REFUSED, gift, answer + " (" + tried.errand() + ")");
        } else if (tried.isGood() && !mayBeTaken) {
            report(Wrong.ADMITTED, gift, answer + ", and had to be refused");
        } else if (tried.isGood() && showsAmount && !tried.shown().equals(Optional.of(sent))) {
            report(
                    Wrong.MISREPORTED,
                    gift,
                    answer + " and " + tried.shown().orElse("no amount") + " instead of " + sent);
        } else if ((tried.status() == UNAVAILABLE || tried.status() == TOO_MANY) && !tried.retryAfter()) {
            report(Wrong.VAGUE, gift, answer + " without Retry-After");
        }
    }

    private void rows(Gift gift, List<Row> rows) {
        boolean isTaken = has(gift, Errand.GIVE, Tried::isGood);
        if (isTaken && rows.isEmpty()) {
            report(Wrong.LOST, gift, "was answered with 2xx, and is not in the ledger");
        }
        if (rows.size() > 1) {
            report(Wrong.DOUBLED, gift, "is in the ledger " + rows.size() + " times");
        }
        if (!rows.isEmpty() && !has(gift, Errand.GIVE, _ -> true)) {
            report(Wrong.INTRUDED, gift, "is in the ledger, and no client has sent it");
        } else if (!rows.isEmpty() && !isTaken && has(gift, Errand.GIVE, Tried::isRefused)) {
            report(Wrong.INTRUDED, gift, "was refused, and is in the ledger");
        } else {
            List<Errand> allowed = possibleRows(gift);
            rows.stream()
                    .filter(row -> allowed.stream().noneMatch(content -> row.has(gift, content)))
                    .findFirst()
                    .ifPresent(row -> report(
                            Wrong.ALTERED,
                            gift,
                            "is in the ledger with " + row.text() + " instead of " + gift.text(allowed.getFirst())));
        }
    }

    /// The contents that the ledger may have under the donation's key.
    private List<Errand> possibleRows(Gift gift) {
        if (!isOnlyJournaled(gift) || !has(gift, Errand.REUSE, _ -> true)) {
            return List.of(Errand.GIVE);
        }
        return has(gift, Errand.REUSE, Tried::isRecorded) ? List.of(Errand.REUSE) : CONTENTS;
    }

    private void conflicts(Gift gift, List<Row> rows) {
        List<Row> unexplained = new ArrayList<>(conflicts.getOrDefault(gift.number(), List.of()));
        for (Errand content : CONTENTS) {
            boolean isDisplaced = !rows.isEmpty() && rows.stream().noneMatch(row -> row.has(gift, content));
            if (!isDisplaced || !has(gift, content, _ -> true)) {
                continue;
            }
            int before = unexplained.size();
            unexplained.removeIf(conflict -> conflict.has(gift, content));
            int listed = before - unexplained.size();
            if (listed > 1) {
                report(Wrong.DOUBLED, gift, "is listed as a conflict " + listed + " times");
            } else if (listed == 0 && has(gift, content, Tried::isJournaled)) {
                report(
                        Wrong.LOST,
                        gift,
                        "was answered with 202 for " + gift.text(content)
                                + ", which is neither in the ledger nor a conflict");
            }
        }
        unexplained.forEach(
                conflict -> report(Wrong.FALSE_CONFLICT, gift, "is listed as a conflict with " + conflict.text()));
    }

    /// The expected totals of the ledger, by currency.
    Map<String, Total> expected() {
        Map<String, Total> expected = new TreeMap<>();
        tries.keySet().stream()
                .map(gifts::apply)
                .filter(gift -> has(gift, Errand.GIVE, Tried::isGood))
                .forEach(gift -> {
                    boolean isDisplaced = conflicts.getOrDefault(gift.number(), List.of()).stream()
                            .anyMatch(conflict -> conflict.has(gift, Errand.GIVE));
                    Total one = new Total(1, isDisplaced ? gift.sent(Errand.REUSE) : gift.amount());
                    expected.merge(gift.currency(), one, Total::plus);
                });
        return expected;
    }

    /// Checks the totals that the nodes have reported.
    List<Finding> totals(int nodes, Map<Integer, Totals> reported) {
        List<Finding> wrong = new ArrayList<>();
        for (int node = 1; node <= nodes; node++) {
            if (!reported.containsKey(node)) {
                wrong.add(new Finding(Wrong.UNSETTLED, 0, "node" + node + " did not tell its totals"));
            }
        }
        Map<String, Total> expected = expected();
        reported.values().forEach(told -> {
            TreeSet<String> currencies = new TreeSet<>(expected.keySet());
            currencies.addAll(told.totals().keySet());
            for (String currency : currencies) {
                Total total = told.totals().getOrDefault(currency, Total.NONE);
                Total right = expected.getOrDefault(currency, Total.NONE);
                if (!total.isSameAs(right)) {
                    wrong.add(new Finding(
                            Wrong.MISCOUNTED,
                            0,
                            "node" + told.node() + " reports " + total + " " + currency + " instead of " + right));
                }
            }
        });
        return wrong;
    }

    private boolean isOnlyJournaled(Gift gift) {
        return has(gift, Errand.GIVE, Tried::isJournaled) && !has(gift, Errand.GIVE, Tried::isRecorded);
    }

    private boolean has(Gift gift, Errand errand, Predicate<Tried> condition) {
        return tries.getOrDefault(gift.number(), List.of()).stream()
                .anyMatch(tried -> tried.errand() == errand && condition.test(tried));
    }

    private void report(Wrong wrong, Gift gift, String detail) {
        findings.add(new Finding(wrong, gift.number(), detail));
    }
}
