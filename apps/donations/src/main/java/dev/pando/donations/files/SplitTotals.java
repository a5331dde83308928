package dev.pando.donations.files;

import dev.pando.donations.internal.Counter;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.joda.money.Money;

/// Sums the donations by the values of an unread column. If it has only two or three, it may tell income from
/// expenses, in words that only the user can read. A column in which no value repeats, such as the dates of a
/// short file, would only list the rows again.
final class SplitTotals {

    private static final int VALUES_MAX = 3;
    private static final int SHOWN_CHARS_MAX = 60;

    private final String name;
    private final int place;
    private final Map<String, Counter> byValue = new LinkedHashMap<>();
    private long lastLine;
    private boolean hasRepeatedValue;

    SplitTotals(Header header, int place) {
        this.name = header.name(place);
        this.place = place;
    }

    void see(FileItem.Donated donation) {
        if (byValue.size() <= VALUES_MAX) {
            FileRow row = donation.row();
            String value = PlainText.of(row.cell(place));
            // A row with several amounts has several donations.
            hasRepeatedValue |= row.line() != lastLine && byValue.containsKey(value);
            lastLine = row.line();
            byValue.computeIfAbsent(value, _ -> new Counter())
                    .add(donation.gift().amount());
        }
    }

    Optional<String> note() {
        if (!hasRepeatedValue || byValue.size() < 2 || byValue.size() > VALUES_MAX) {
            return Optional.empty();
        }
        var note = new StringJoiner("; ", "the donations by the column " + name + ": ", "");
        byValue.forEach((value, total) -> note.add(shown(value) + " (" + total.count() + ") "
                + total.sums().values().stream().map(Money::toString).collect(Collectors.joining(", "))));
        return Optional.of(note.toString());
    }

    private static String shown(String value) {
        return value.isEmpty()
                ? "empty"
                : value.codePoints()
                        .limit(SHOWN_CHARS_MAX)
                        .mapToObj(Character::toString)
                        .collect(Collectors.joining());
    }
}
