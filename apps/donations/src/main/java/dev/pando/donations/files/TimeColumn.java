package dev.pando.donations.files;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Reads the times of a column. `03/02/2013` is a day of February in one file and of March in another, so the whole
/// column is looked at first.
final class TimeColumn {

    private static final List<DateOrder> ORDERS =
            List.of(DateOrder.DAY_FIRST, DateOrder.MONTH_FIRST, DateOrder.YEAR_FIRST);

    private final Optional<DateOrder> given;

    /// The orders in which each date that was seen can be read.
    private final List<DateOrder> possible = new ArrayList<>(ORDERS);

    /// With years of two digits: there are usually more days than years.
    private final Set<String> firstNumbers = new HashSet<>();

    private final Set<String> lastNumbers = new HashSet<>();

    TimeColumn(Optional<DateOrder> given) {
        this.given = given;
    }

    /// Takes a cell as evidence, before any is read.
    void see(String cell) {
        WrittenTime.of(PlainText.of(cell)).ifPresent(written -> {
            List<DateOrder> fitting = ORDERS.stream()
                    .filter(order -> written.date(order).isPresent())
                    .toList();
            if (!fitting.isEmpty()) {
                possible.retainAll(fitting);
            }
            if (fitting.contains(DateOrder.YEAR_FIRST) && written.hasShortYear()) {
                firstNumbers.add(written.numbers().getFirst());
                lastNumbers.add(written.numbers().getLast());
            }
        });
    }

    /// Whether a cell can be read as a time at all.
    static boolean isTime(String cell) {
        return WrittenTime.of(PlainText.of(cell)).stream()
                .anyMatch(written ->
                        ORDERS.stream().anyMatch(order -> written.date(order).isPresent()));
    }

    /// The time; nothing if the cell is empty.
    ///
    /// @throws Doubt if the cell has two meanings
    /// @throws IllegalArgumentException if it has none
    Optional<Instant> time(String cell) {
        String text = PlainText.of(cell);
        if (text.isEmpty() || text.equals("-") || text.startsWith("0000-00-00")) {
            return Optional.empty();
        }
        Optional<Instant> excel = WrittenTime.excel(text);
        if (excel.isPresent()) {
            if (given.isPresent() && given.get() == DateOrder.EXCEL) {
                return excel;
            }
            throw new Doubt(
                    "time '" + text + "' looks like a number of days. If Excel made the file, pass --dates excel");
        }
        WrittenTime written = WrittenTime.of(text).orElseThrow(() -> noTime());
        List<LocalDate> dates = orders().stream()
                .flatMap(order -> written.date(order).stream())
                .distinct()
                .toList();
        if (dates.isEmpty()) {
            throw noTime();
        }
        if (dates.size() > 1) {
            throw new Doubt("time '" + text + "' can be "
                    + String.join(
                            " or ", dates.stream().map(LocalDate::toString).toList())
                    + ". Pass --dates day-first, month-first or year-first");
        }
        return Optional.of(written.at(dates.getFirst()));
    }

    private List<DateOrder> orders() {
        if (given.isPresent()) {
            return List.of(given.get());
        }
        if (possible.isEmpty()) {
            return ORDERS;
        }
        boolean yearLast = firstNumbers.size() >= 2 * lastNumbers.size();
        return possible.size() == 1 || !yearLast
                ? possible
                : possible.stream()
                        .filter(order -> order != DateOrder.YEAR_FIRST)
                        .toList();
    }

    private static IllegalArgumentException noTime() {
        return new IllegalArgumentException("time is not a date such as 2025-01-31 or 31 Jan 2025");
    }
}
