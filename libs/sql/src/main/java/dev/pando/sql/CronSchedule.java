package dev.pando.sql;

import java.time.Instant;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The times of a cron expression in a time zone, by the rules of Vixie cron.
///
/// ```java
/// CronSchedule nightly = CronSchedule.of("30 2 * * MON-FRI", ZoneId.of("Europe/Berlin"));
/// Instant next = nightly.nextAfter(Instant.now());
/// ```
///
/// The fields are minute, hour, day of the month, month and day of the week. Each is a list of values, ranges (`1-5`)
/// and `*`, with optional steps (`*/15`). Months and days of the week have three-letter names, and Sunday is 0 or 7.
/// `@hourly`, `@daily`, `@weekly`, `@monthly` and `@yearly` stand for whole expressions. There are no seconds.
///
/// Names may have either case, and Sunday may begin or end a range. A step can also follow a range (`8-18/2`) or a
/// first value (`5/15`). `$` is the last day of the month. `@midnight` means `@daily`, and `@annually` `@yearly`.
/// `0 6 * * * || 30 7 * * *` has the times of both expressions.
///
/// A date matches if either day field matches it. If one of the two begins with `*`, both have to match.
///
/// Daylight saving time affects two kinds of expressions differently:
///
/// - A **fixed time** (`30 2 * * *`) that the clock skips fires once at the end of the gap. A fixed time that the
///   clock repeats fires the first time only.
/// - An expression whose minute or hour **begins with `*`** follows the wall clock. It does not fire for skipped
///   times, and fires in both passes of a repeated hour.
///
/// @param expression as in a `crontab`
public record CronSchedule(String expression, ZoneId zone) {

    /// From here on each zone has only the changes that recur every year.
    private static final Instant RECURRING_RULES = Instant.parse("2100-01-01T00:00:00Z");

    /// Checks the expression.
    ///
    /// @throws IllegalArgumentException if it is invalid, or never matches
    public CronSchedule {
        if (nextAfter(expression, zone, RECURRING_RULES).isEmpty()) {
            throw new IllegalArgumentException("cron expression '" + expression + "' never matches in " + zone
                    + ": its months have no such day, or daylight saving time always skips its time");
        }
    }

    /// The times of an expression in a zone.
    ///
    /// @throws IllegalArgumentException if the expression is invalid, or never matches
    public static CronSchedule of(String expression, ZoneId zone) {
        return new CronSchedule(expression, zone);
    }

    /// The first time after a moment.
    public Instant nextAfter(Instant moment) {
        return nextAfter(expression, zone, moment)
                .orElseThrow(() -> new IllegalStateException("'" + expression + "' has no time after " + moment));
    }

    private static Optional<Instant> nextAfter(String expression, ZoneId zone, Instant moment) {
        try {
            return alternatives(expression)
                    .map(CronExpression::parse)
                    .flatMap(alternative -> alternative.nextAfter(moment, zone.getRules()).stream())
                    .min(Comparator.naturalOrder());
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("cron expression '" + expression + "' is invalid: " + e.getMessage(), e);
        }
    }

    /// Release 0.2 accepted two ways to join expressions: `0 6 * * * || 30 7 * * *`, and the same as `0|30 6|7 * * *`.
    private static Stream<String> alternatives(String expression) {
        return Stream.of(expression.split("\\|\\|", -1)).flatMap(CronSchedule::unzip);
    }

    private static Stream<String> unzip(String expression) {
        List<List<String>> fields = CronExpression.words(expression).stream()
                .map(field -> List.of(field.split("\\|", -1)))
                .toList();
        int count = fields.stream().mapToInt(List::size).max().orElse(1);
        if (fields.stream().anyMatch(field -> field.size() != 1 && field.size() != count)) {
            throw new IllegalArgumentException("each field with '|' needs the same number of alternatives");
        }
        return IntStream.range(0, count)
                .mapToObj(i -> fields.stream()
                        .map(field -> field.get(field.size() == 1 ? 0 : i))
                        .collect(Collectors.joining(" ")));
    }

    /// As a timer keeps it: the zone, a space, and the expression. Nodes of release 0.2 advance such timers too, so
    /// an expression that they refuse is stored in an equivalent form that they read, if there is one.
    String text() {
        List<String> given = alternatives(expression).toList();
        List<String> readable = given.stream().map(CronExpression::forRelease02).toList();
        return zone.getId() + " " + (readable.equals(given) ? expression : String.join(" || ", readable));
    }

    static CronSchedule ofText(String text) {
        int space = text.indexOf(' ');
        ZoneId zone = ZoneId.of(text.substring(0, space));
        String expression = text.substring(space + 1);
        try {
            return of(expression, zone);
        } catch (IllegalArgumentException e) {
            return of(asRelease02Read(expression), zone);
        }
    }

    /// Release 0.2 ignored a second step (`1-9/2/3`). It also took either day field for a match when the day of the
    /// week was `*/2`, which gave times to `0 0 30 2 */2`. A `0,` before that field changes only this rule.
    private static String asRelease02Read(String expression) {
        return expression.replaceAll("(/\\d+)(/\\d*)+", "$1").replaceFirst("\\s(\\*\\S+)\\s*$", " 0,$1");
    }
}
