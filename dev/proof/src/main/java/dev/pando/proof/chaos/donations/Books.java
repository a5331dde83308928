package dev.pando.proof.chaos.donations;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.pando.cli.Json;
import dev.pando.proof.chaos.donations.ClientLine.Total;
import dev.pando.proof.chaos.donations.ClientLine.Totals;
import dev.pando.proof.chaos.donations.ClientLine.Tried;
import dev.pando.proof.chaos.testbed.Choice;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The clients' requests and responses, to be compared with the ledger. Thread-safe.
final class Books {

    private static final int CREATED = 201;
    private static final int TOO_MANY = 429;
    private static final int UNAVAILABLE = 503;
    private static final ObjectMapper MAPPER = Json.mapper();

    private final int count;
    private final int nodes;
    private final IntFunction<Gift> gifts;
    private final Map<Integer, List<Tried>> tries = new HashMap<>();
    private final BitSet settled = new BitSet();
    private final Map<Integer, Long> taken = new HashMap<>();
    private final Map<Integer, Totals> totals = new TreeMap<>();

    /// A row of the ledger.
    record Row(String donor, String currency, BigDecimal amount) {}

    /// Something that is not as the service promises.
    ///
    /// @param donation 0 if it is about none
    record Finding(Wrong wrong, int donation, String detail) {
        @Override
        public String toString() {
            return (donation == 0 ? "" : "donation " + donation + " ") + detail;
        }
    }

    /// How the clients' books, the answers and the ledger can disagree.
    enum Wrong implements Choice {
        /// Was answered with 200 or 201, and is not in the ledger.
        LOST,
        /// Is in the ledger more than once.
        DOUBLED,
        /// Is in the ledger with another amount than was sent.
        ALTERED,
        /// Is in the ledger though it was refused or never sent.
        INTRUDED,
        /// Was answered with 201 more than once.
        CREATED_TWICE,
        /// Was answered with another amount than was sent.
        MISREPORTED,
        /// Should have been recorded or shown, and was refused.
        REFUSED,
        /// Should have been refused, and was recorded.
        ADMITTED,
        /// Had no final answer in time.
        UNSETTLED,
        /// Was to be sent again, and the answer did not say when.
        VAGUE,
        /// A node's totals are not the sum of what was recorded.
        MISCOUNTED
    }

    /// How many requests ended in which way.
    ///
    /// @param known the donation was there already
    /// @param later the answer was 429 or 5xx
    record Tally(long created, long known, long refused, long later, long unanswered) {

        static Tally of(Stream<Tried> tries) {
            long[] counts = new long[5];
            tries.forEach(tried -> counts[column(tried)]++);
            return new Tally(counts[0], counts[1], counts[2], counts[3], counts[4]);
        }

        private static int column(Tried tried) {
            if (!tried.isAnswered()) {
                return 4;
            }
            if (tried.isRefused()) {
                return 2;
            }
            return tried.isGood() ? tried.status() == CREATED ? 0 : 1 : 3;
        }
    }

    /// Empty books.
    ///
    /// @param count how many donations there are to be
    /// @param nodes how many nodes have to report their totals
    Books(int count, int nodes, IntFunction<Gift> gifts) {
        this.count = count;
        this.nodes = nodes;
        this.gifts = gifts;
    }

    /// Records a line that the clients' process has printed.
    void note(String line) {
        try {
            switch (MAPPER.readValue(line, ClientLine.class)) {
                case Tried tried -> note(tried);
                case Totals told -> note(told);
            }
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("the clients printed an unreadable line: " + line, e);
        }
    }

    synchronized void note(Tried tried) {
        notifyAll();
        tries.computeIfAbsent(tried.number(), _ -> new ArrayList<>(1)).add(tried);
        if (tried.errand() == Errand.GIVE && tried.isFinal()) {
            settled.set(tried.number());
        }
        if (tried.errand() == Errand.GIVE && tried.isGood()) {
            taken.merge(tried.node(), tried.sent(), Math::max);
        }
    }

    synchronized void note(Totals told) {
        totals.put(told.node(), told);
    }

    /// How many donations have had a final answer.
    synchronized int settled() {
        return settled.cardinality();
    }

    boolean isSettled() {
        return settled() >= count;
    }

    /// Waits until each of these nodes has accepted a donation that was sent since a moment, or all are settled.
    ///
    /// @return the nodes that have not when the time is up
    synchronized List<Integer> awaitTaken(List<Integer> some, long since, Duration timeout)
            throws InterruptedException {
        long until = System.nanoTime() + timeout.toNanos();
        while (true) {
            List<Integer> idle = some.stream()
                    .filter(node -> !isSettled() && !hasTaken(node, since))
                    .toList();
            long left = until - System.nanoTime();
            if (idle.isEmpty() || left <= 0) {
                return idle;
            }
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
    }

    /// Whether a node has taken a donation that was sent to it since a moment.
    synchronized boolean hasTaken(int node, long since) {
        Long last = taken.get(node);
        return last != null && last - since >= 0;
    }

    /// The requests for donations that were sent in a span of time.
    synchronized Tally tally(long from, long to) {
        return Tally.of(gives().filter(tried -> tried.sent() - from >= 0 && tried.sent() - to < 0));
    }

    synchronized Tally tally() {
        return Tally.of(gives());
    }

    private Stream<Tried> gives() {
        return tries.values().stream().flatMap(List::stream).filter(tried -> tried.errand() == Errand.GIVE);
    }

    /// How long each donation took from the first request until it was recorded, in nanoseconds.
    synchronized List<Long> waits() {
        return tries.values().stream()
                .flatMap(all -> all.stream()
                        .filter(tried -> tried.errand() == Errand.GIVE && tried.isGood())
                        .findFirst()
                        .map(tried -> tried.ended() - tried.begun())
                        .stream())
                .toList();
    }

    /// The expected totals of the ledger, by currency.
    synchronized Map<String, Total> expected() {
        Map<String, Total> expected = new TreeMap<>();
        tries.keySet().stream()
                .filter(number -> has(number, Errand.GIVE, Tried::isGood))
                .map(gifts::apply)
                .forEach(gift -> expected.merge(gift.currency(), new Total(1, gift.amount()), Total::plus));
        return expected;
    }

    /// Describes all requests for one donation.
    synchronized List<String> story(int number, long begun) {
        return tries.getOrDefault(number, List.of()).stream()
                .map(tried -> "%s on node%d after %.3f s, for %.0f ms: %s"
                        .formatted(
                                tried.errand(),
                                tried.node(),
                                (tried.sent() - begun) / 1e9,
                                (tried.ended() - tried.sent()) / 1e6,
                                tried.isAnswered()
                                        ? tried.status()
                                                + tried.shown().map(" "::concat).orElse("")
                                        : "no answer"))
                .toList();
    }

    private boolean has(int number, Errand errand, Predicate<Tried> holds) {
        return tries.getOrDefault(number, List.of()).stream()
                .anyMatch(tried -> tried.errand() == errand && holds.test(tried));
    }

    // ---- the checks

    /// Compares the books with all rows of the ledger, and with the totals that the nodes reported.
    synchronized List<Finding> compare(List<Row> ledger) {
        List<Finding> findings = new ArrayList<>();
        Map<Integer, List<Row>> rows = new TreeMap<>();
        for (Row row : ledger) {
            OptionalInt number = Gift.numberOf(row.donor());
            if (number.isPresent()) {
                rows.computeIfAbsent(number.getAsInt(), _ -> new ArrayList<>(1)).add(row);
            } else {
                findings.add(new Finding(Wrong.INTRUDED, 0, "a donation is in the ledger that no client has sent"));
            }
        }
        TreeSet<Integer> numbers = new TreeSet<>(rows.keySet());
        for (int number = 1; number <= count; number++) {
            numbers.add(number);
        }
        for (int number : numbers) {
            answers(number, findings);
            rows(number, rows.getOrDefault(number, List.of()), findings);
        }
        totals(findings);
        return findings;
    }

    private void answers(int number, List<Finding> findings) {
        List<Tried> all = tries.getOrDefault(number, List.of());
        all.forEach(tried -> answer(tried, findings));
        long created = all.stream()
                .filter(tried -> tried.errand() == Errand.GIVE && tried.status() == CREATED)
                .count();
        if (created > 1) {
            findings.add(new Finding(Wrong.CREATED_TWICE, number, "was answered with 201 " + created + " times"));
        }
        for (Errand errand : Errand.values()) {
            boolean asked = errand == Errand.GIVE || has(number, errand, _ -> true);
            if (asked && number <= count && !has(number, errand, Tried::isFinal)) {
                findings.add(new Finding(Wrong.UNSETTLED, number, "had no final answer (" + errand + ")"));
            }
        }
    }

    private void answer(Tried tried, List<Finding> findings) {
        Gift gift = gifts.apply(tried.number());
        boolean isToBeRefused = tried.errand() == Errand.REUSE || gift.kind() == Gift.Kind.INVALID;
        String answer = "was answered with " + tried.status() + " on node" + tried.node();
        if (tried.isRefused() && !isToBeRefused) {
            findings.add(new Finding(Wrong.REFUSED, gift.number(), answer + " (" + tried.errand() + ")"));
        } else if (tried.isGood() && isToBeRefused) {
            findings.add(new Finding(Wrong.ADMITTED, gift.number(), answer + ", and had to be refused"));
        } else if (tried.isGood() && !tried.shown().equals(Optional.of(gift.text()))) {
            findings.add(new Finding(
                    Wrong.MISREPORTED,
                    gift.number(),
                    answer + " and " + tried.shown().orElse("no amount") + " instead of " + gift.text()));
        } else if ((tried.status() == UNAVAILABLE || tried.status() == TOO_MANY) && !tried.retryAfter()) {
            findings.add(new Finding(Wrong.VAGUE, gift.number(), answer + " without Retry-After"));
        }
    }

    private void rows(int number, List<Row> rows, List<Finding> findings) {
        boolean isSent = has(number, Errand.GIVE, _ -> true);
        boolean isTaken = has(number, Errand.GIVE, Tried::isGood);
        if (isTaken && rows.isEmpty()) {
            findings.add(new Finding(Wrong.LOST, number, "was answered as recorded, and is not in the ledger"));
        }
        if (rows.size() > 1) {
            findings.add(new Finding(Wrong.DOUBLED, number, "is in the ledger " + rows.size() + " times"));
        }
        if (!rows.isEmpty() && !isSent) {
            findings.add(new Finding(Wrong.INTRUDED, number, "is in the ledger, and no client has sent it"));
        } else if (!rows.isEmpty() && !isTaken && has(number, Errand.GIVE, Tried::isRefused)) {
            findings.add(new Finding(Wrong.INTRUDED, number, "was refused, and is in the ledger"));
        } else {
            Gift gift = gifts.apply(number);
            rows.stream()
                    .filter(row -> !row.currency().equals(gift.currency())
                            || row.amount().compareTo(gift.amount()) != 0)
                    .findFirst()
                    .ifPresent(row -> findings.add(new Finding(
                            Wrong.ALTERED,
                            number,
                            "is in the ledger with " + Gift.text(row.currency(), row.amount()) + " instead of "
                                    + gift.text())));
        }
    }

    private void totals(List<Finding> findings) {
        for (int node = 1; node <= nodes; node++) {
            if (!totals.containsKey(node)) {
                findings.add(new Finding(Wrong.UNSETTLED, 0, "node" + node + " did not tell its totals"));
            }
        }
        Map<String, Total> expected = expected();
        totals.values().forEach(told -> {
            TreeSet<String> currencies = new TreeSet<>(expected.keySet());
            currencies.addAll(told.totals().keySet());
            for (String currency : currencies) {
                Total total = told.totals().getOrDefault(currency, Total.NONE);
                Total right = expected.getOrDefault(currency, Total.NONE);
                if (!total.isSameAs(right)) {
                    findings.add(new Finding(
                            Wrong.MISCOUNTED,
                            0,
                            "node" + told.node() + " reports " + total + " " + currency + " instead of " + right));
                }
            }
        });
    }
}
