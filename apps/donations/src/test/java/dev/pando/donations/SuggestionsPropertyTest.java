package dev.pando.donations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.tools.TestEffort;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.statistics.Statistics;
import org.joda.money.Money;

/// Whoever accepts every suggestion, export after export, has the right books or meets a question without one.
///
/// A year has standing orders, equal gifts of one day, refunds and expenses.
@Tag("slow")
class SuggestionsPropertyTest extends FolderFixture {

    private static final LocalDateTime START = LocalDateTime.of(2025, 1, 1, 0, 0);
    private static final DateTimeFormatter BRITISH = DateTimeFormatter.ofPattern("dd/MM/yyyy");

    private enum Kind {
        GIFT,
        REFUND,
        EXPENSE
    }

    /// @param gift the id of the gift that it is or refunds
    private record Event(Kind kind, String id, String gift, String name, int amount, LocalDateTime time) {
        int signed() {
            return kind == Kind.GIFT ? amount : -amount;
        }

        String day() {
            return BRITISH.format(time);
        }
    }

    /// The shapes that one charity uses in turn.
    enum Exports {
        LIST(Shape.LIST),
        TIMED_LIST(Shape.TIMED_LIST),
        MOVING_DATES(Shape.MOVING_DATES),
        REFUND_DATES(Shape.REFUND_DATES),
        SIGNED(Shape.SIGNED),
        DEBIT_AND_CREDIT(Shape.DEBIT_AND_CREDIT),
        MARKED(Shape.MARKED),
        UNDATED(Shape.UNDATED),
        STRIPE(Shape.PAYMENTS, Shape.BALANCE),
        MIXED(Shape.LIST, Shape.TIMED_LIST, Shape.SIGNED, Shape.DEBIT_AND_CREDIT, Shape.MARKED);

        @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
        private final List<Shape> shapes;

        Exports(Shape... shapes) {
            this.shapes = List.of(shapes);
        }
    }

    private enum Shape {
        LIST("Date,Donor,Amount,Currency"),
        TIMED_LIST("Date,Donor,Amount,Currency"),
        /// A payment of the last days is pending, and has the day of its booking in later exports.
        MOVING_DATES("Transaction ID,Date,Donor,Amount,Currency"),
        REFUND_DATES("Date,Donor,Amount,Currency,Refund Date"),
        SIGNED("Date,Name,Text,Amount (GBP),Balance"),
        DEBIT_AND_CREDIT("Date,Name,Text,Debit,Credit,Currency"),
        MARKED("Date,Name,Text,Amount,Dr/Cr,Currency"),
        UNDATED("Donor,Amount,Currency"),
        PAYMENTS("id,Created date (UTC),Amount,Amount Refunded,Currency,Refunded date (UTC),Status,Customer Email"),
        BALANCE("id,Type,Source,Amount,Fee,Net,Currency,Created (UTC),Available On (UTC)");

        private final String header;

        Shape(String header) {
            this.header = header;
        }

        boolean hasRow(Kind kind) {
            return switch (kind) {
                case GIFT -> true;
                case REFUND -> !hasRefundColumn();
                case EXPENSE -> header.contains("Text");
            };
        }

        boolean hasRefundColumn() {
            return header.contains("Refund");
        }
    }

    private static final class Year {
        private final Random random;
        private final List<Event> events = new ArrayList<>();
        private final boolean namesRefunds;

        Year(long seed, Exports exports) {
            random = new Random(seed * exports.name().hashCode());
            namesRefunds = seed % 2 == 1;
            for (int month = 0; month < 12; month++) {
                LocalDateTime first = START.plusMonths(month);
                gift("Ada Finch", 25, first.plusDays(14), exports);
                gift("Bo Marsh", 10, first.plusDays(15), exports);
                for (int i = random.nextInt(12); i > 0; i--) {
                    String name = "Donor " + (char) ('A' + random.nextInt(8));
                    int amount = 10 * (1 + random.nextInt(3));
                    LocalDateTime day = first.plusDays(random.nextInt(28));
                    do {
                        gift(name, amount, day, exports);
                    } while (random.nextInt(4) == 0);
                }
                add(Kind.EXPENSE, "", "Landlord", 300, first.plusDays(20));
            }
            events.sort(Comparator.comparing(Event::time));
        }

        private void gift(String name, int amount, LocalDateTime day, Exports exports) {
            Event gift = add(Kind.GIFT, "ch_" + (100_000 + events.size()), name, amount, day);
            if (random.nextInt(8) == 0) {
                int parts = exports == Exports.STRIPE ? 1 + random.nextInt(2) : 1;
                for (int i = 0; i < parts; i++) {
                    add(Kind.REFUND, gift.id(), name, amount / parts, day.plusDays(3 + random.nextInt(30)));
                }
            }
        }

        private Event add(Kind kind, String gift, String name, int amount, LocalDateTime day) {
            String id = kind == Kind.GIFT ? gift : "txn_" + (100_000 + events.size());
            events.add(new Event(kind, id, gift, name, amount, day.plusMinutes(1 + random.nextInt(1_430))));
            return events.getLast();
        }

        /// The end of the next export: often between two equal gifts of one day.
        int cut(int after) {
            int end = Math.min(events.size(), after + 8 + random.nextInt(20));
            for (int i = end; i < Math.min(events.size(), end + 5) && random.nextInt(4) > 0; i++) {
                Event last = events.get(i - 1);
                Event next = events.get(i);
                if (last.day().equals(next.day()) && last.name().equals(next.name())) {
                    return i;
                }
            }
            return end;
        }

        String export(Shape shape, int from, int until) {
            var text = new StringBuilder(shape.header).append('\n');
            List<Event> past = events.subList(0, until);
            // A column shows a refund only if the export goes back to its gift.
            for (Event event : past.subList(shape.hasRefundColumn() ? 0 : from, until)) {
                if (shape.hasRow(event.kind())) {
                    text.append(row(shape, event, past)).append('\n');
                }
            }
            return text.toString();
        }

        private String row(Shape shape, Event event, List<Event> past) {
            List<Event> refunds = past.stream()
                    .filter(other -> other.kind() == Kind.REFUND && other.gift().equals(event.id()))
                    .toList();
            String refundTime =
                    refunds.isEmpty() ? "" : refunds.getLast().time().toString();
            boolean isGift = event.kind() == Kind.GIFT;
            String amount = event.amount() + ".00";
            String signed = event.signed() + ".00";
            String text = event.kind() == Kind.REFUND && namesRefunds ? "Refund of a gift" : "Transfer";
            boolean isPending = event.time().plusDays(3).isAfter(past.getLast().time());
            String booked = BRITISH.format(event.time().plusDays(isPending ? 0 : 3));
            List<Object> cells = switch (shape) {
                case LIST -> List.of(event.day(), event.name(), signed, "GBP");
                case TIMED_LIST -> List.of(event.time(), event.name(), signed, "GBP");
                case MOVING_DATES -> List.of(event.id(), booked, event.name(), signed, "GBP");
                case REFUND_DATES -> List.of(event.day(), event.name(), amount, "GBP", refundTime);
                case SIGNED -> List.of(event.day(), event.name(), text, signed, "1000.00");
                case DEBIT_AND_CREDIT ->
                    List.of(event.day(), event.name(), text, isGift ? "0.00" : amount, isGift ? amount : "0.00", "GBP");
                case MARKED -> List.of(event.day(), event.name(), text, amount, isGift ? "CR" : "DR", "GBP");
                case UNDATED -> List.of(event.name(), signed, "GBP");
                case PAYMENTS ->
                    List.of(
                            event.id(),
                            event.time().plusSeconds(12),
                            amount,
                            refunds.stream().mapToInt(Event::amount).sum(),
                            "gbp",
                            refundTime,
                            "Paid",
                            event.name());
                case BALANCE ->
                    List.of(
                            event.id(),
                            isGift ? "charge" : "refund",
                            event.gift(),
                            signed,
                            0,
                            signed,
                            "gbp",
                            event.time(),
                            "");
            };
            return cells.stream().map(Object::toString).collect(Collectors.joining(","));
        }
    }

    @Property
    void acceptingEverySuggestionGivesTheRightBooks(@ForAll Exports exports, @ForAll("seeds") int seed)
            throws Exception {
        try (var books = new Books(LedgerPlace.sqlite(), folder)) {
            // Suggesting nothing at all would satisfy the rule too.
            Statistics.label(exports + " gets past its first export")
                    .collect(importYear(books, exports, seed) > (exports == Exports.UNDATED ? 0 : 1))
                    .coverage(years -> years.check(true).count(n -> n > 0));
        }
    }

    /// Returns how many exports were imported. After a question without a suggestion, the treasurer downloads the
    /// whole year so far, and gives up if that raises one too.
    private static int importYear(Books books, Exports exports, int seed) throws Exception {
        var year = new Year(seed, exports);
        int accepted = 0;
        for (int done = 0; done < year.events.size(); accepted++) {
            int overlap = year.random.nextInt(3) == 0 ? 0 : year.random.nextInt(20);
            int until = year.cut(done);
            Shape shape = exports.shapes.get(year.random.nextInt(exports.shapes.size()));
            String file = year.export(shape, Math.max(0, done - overlap), until);
            String before = books.totals();
            if (!books.accepting(file)) {
                assertThat(books.totals()).isEqualTo(before);
                file = year.export(shape, 0, until);
                if (!books.accepting(file)) {
                    break;
                }
            }
            done = until;
            boolean hasMonths = exports != Exports.UNDATED && exports != Exports.MOVING_DATES;
            assertThat(recorded(books, hasMonths))
                    .as("seed %d, after%n%s", seed, file)
                    .isEqualTo(expected(year.events.subList(0, done), hasMonths));
        }
        return accepted;
    }

    /// The sums of the gifts by month, and that of the refunds.
    private static Map<String, Integer> expected(List<Event> events, boolean hasMonths) {
        Map<String, Integer> sums = new TreeMap<>();
        events.stream()
                .filter(event -> event.kind() != Kind.EXPENSE)
                .forEach(event -> sums.merge(
                        event.kind()
                                + (hasMonths && event.kind() == Kind.GIFT ? " " + YearMonth.from(event.time()) : ""),
                        event.amount(),
                        Integer::sum));
        return sums;
    }

    private static Map<String, Integer> recorded(Books books, boolean hasMonths) {
        Stream<Event> gifts =
                books.entries().stream().map(Entry::donation).map(gift -> event(Kind.GIFT, gift.amount(), gift.time()));
        Stream<Event> refunds = books.refunds().stream()
                .map(refund -> event(Kind.REFUND, refund.adjustment().amount(), refund.time()));
        return expected(Stream.concat(gifts, refunds).toList(), hasMonths);
    }

    private static Event event(Kind kind, Money amount, Instant time) {
        return new Event(kind, "", "", "", amount.getAmountMajorInt(), LocalDateTime.ofInstant(time, ZoneOffset.UTC));
    }

    @Provide
    Arbitrary<Integer> seeds() {
        return Arbitraries.integers().between(1, TestEffort.of(1, 6));
    }
}
