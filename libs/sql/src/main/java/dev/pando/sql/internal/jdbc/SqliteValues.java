package dev.pando.sql.internal.jdbc;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.Date;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoUnit;
import java.util.Calendar;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Makes a SQLite connection write and read times as ISO 8601 texts that sort in the order of time.
///
/// The driver writes a `Timestamp` as a number, and an `Instant` as a text of varying length that it cannot read. Here
/// each instant is a text in UTC with six decimals, and all times are rounded to microseconds, as on PostgreSQL.
///
/// It also reads a `UUID`, and a decimal of up to 15 digits without the error of its `double`.
final class SqliteValues {
    private static final DateTimeFormatter INSTANT =
            new DateTimeFormatterBuilder().appendInstant(6).toFormatter(Locale.ROOT);
    private static final Duration HALF_MICROSECOND = Duration.ofNanos(500);
    private static final Pattern FOUR_DIGIT_YEAR = Pattern.compile("\\d{4}-");
    private static final List<String> SETTERS = List.of("setObject", "setTimestamp", "setDate", "setTime");
    private static final List<Class<?>> RESULTS = List.of(
            BigDecimal.class,
            UUID.class,
            OffsetTime.class,
            Instant.class,
            OffsetDateTime.class,
            LocalDateTime.class,
            LocalDate.class,
            LocalTime.class,
            Timestamp.class,
            Date.class,
            Time.class);

    private final Connection proxy;

    private SqliteValues(Connection connection) {
        this.proxy = Proxies.of(Connection.class, connection, this::proceed);
    }

    static Connection wrap(Connection connection) {
        return new SqliteValues(connection).proxy;
    }

    private @Nullable Object proceed(Proxies.Call call) throws Throwable {
        Object result = call.proceed();
        if (result != null && Statement.class.isAssignableFrom(call.resultType())) {
            return Proxies.of(call.resultType(), result, this::onStatement);
        }
        return result != null && call.resultType() == ResultSet.class
                ? Proxies.of(ResultSet.class, result, this::onRows)
                : result;
    }

    private @Nullable Object onStatement(Proxies.Call call) throws Throwable {
        if (SETTERS.contains(call.name()) && call.firstArgument() instanceof Integer index) {
            String text = text(call.arguments().get(1), zoneOf(call));
            if (text != null) {
                ((PreparedStatement) call.target()).setString(index, text);
                return null;
            }
        }
        return call.name().equals("getConnection") ? proxy : proceed(call);
    }

    private @Nullable Object onRows(Proxies.Call call) throws Throwable {
        Class<?> wanted = call.name().equals("getObject") && call.arguments().getLast() instanceof Class<?> type
                ? type
                : call.resultType();
        if (RESULTS.contains(wanted)) {
            ResultSet rows = (ResultSet) call.target();
            Object stored = call.firstArgument() instanceof Integer index
                    ? rows.getObject(index)
                    : rows.getObject((String) call.firstArgument());
            if (stored == null) {
                return null;
            }
            if (wanted == BigDecimal.class) {
                return stored instanceof Double number && Double.isFinite(number)
                        ? BigDecimal.valueOf(number)
                        : call.proceed();
            }
            try {
                if (wanted == UUID.class) {
                    return UUID.fromString(stored.toString());
                }
                return wanted == OffsetTime.class
                        ? OffsetTime.parse(stored.toString())
                        : convert(parse(stored.toString(), zoneOf(call)), wanted);
            } catch (DateTimeException | IllegalArgumentException _) {
                // The driver reads its own numbers, or reports the error.
            }
        }
        return call.proceed();
    }

    private static ZoneId zoneOf(Proxies.Call call) {
        return call.arguments().getLast() instanceof Calendar calendar
                ? calendar.getTimeZone().toZoneId()
                : ZoneId.systemDefault();
    }

    /// Null if the value is no time.
    @SuppressWarnings("JavaUtilDate") // JDBC's classes extend it
    private static @Nullable String text(@Nullable Object value, ZoneId zone) throws SQLException {
        return switch (value) {
            // Rounding them would overflow.
            case Instant time when time.equals(Instant.MAX) -> sortable(time.toString());
            case LocalDateTime time when time.equals(LocalDateTime.MAX) -> sortable(time.toString());
            case Instant time -> sortable(INSTANT.format(time.plus(HALF_MICROSECOND)));
            case OffsetDateTime time -> text(time.toInstant(), zone);
            case ZonedDateTime time -> text(time.toInstant(), zone);
            case LocalDateTime time ->
                sortable(time.plus(HALF_MICROSECOND)
                        .truncatedTo(ChronoUnit.MICROS)
                        .toString());
            case LocalDate date -> sortable(date.toString());
            case LocalTime time -> rounded(time).toString();
            case Date date when zone.equals(ZoneId.systemDefault()) -> text(date.toLocalDate(), zone);
            case Date date -> text(LocalDate.ofInstant(Instant.ofEpochMilli(date.getTime()), zone), zone);
            case Time time -> text(LocalTime.ofInstant(Instant.ofEpochMilli(time.getTime()), zone), zone);
            case java.util.Date time -> text(time.toInstant(), zone);
            case null, default -> null;
        };
    }

    /// PostgreSQL's driver also returns `LocalTime.MAX` for the end of the day.
    private static LocalTime rounded(LocalTime time) {
        LocalTime later = time.plus(HALF_MICROSECOND);
        return later.isBefore(time) ? LocalTime.MAX : later.truncatedTo(ChronoUnit.MICROS);
    }

    private static String sortable(String text) throws SQLException {
        if (!FOUR_DIGIT_YEAR.matcher(text).lookingAt()) {
            throw new SQLDataException(
                    "SQLite sorts only the years 0 to 9999. Use null for a time that never comes",
                    Product.DATETIME_OVERFLOW);
        }
        return text;
    }

    /// A stored time, on the time line and on the reader's wall clock.
    private record Parsed(Instant instant, LocalDateTime local, ZoneId zone) {}

    private static Parsed parse(String text, ZoneId zone) {
        // SQLite's own functions, such as current_timestamp, write UTC with a space.
        if (text.contains(" ")) {
            return parse(text.replace(' ', 'T') + "Z", zone);
        }
        if (text.endsWith("Z")) {
            Instant instant = Instant.parse(text);
            return new Parsed(instant, LocalDateTime.ofInstant(instant, zone), zone);
        }
        LocalDateTime local;
        if (text.contains("T")) {
            local = LocalDateTime.parse(text);
        } else {
            local = text.contains(":")
                    ? LocalTime.parse(text).atDate(LocalDate.EPOCH)
                    : LocalDate.parse(text).atStartOfDay();
        }
        return new Parsed(local.atZone(zone).toInstant(), local, zone);
    }

    private static Object convert(Parsed time, Class<?> wanted) {
        return switch (wanted.getSimpleName()) {
            case "OffsetDateTime" -> time.instant().atOffset(ZoneOffset.UTC);
            case "LocalDateTime" -> time.local();
            case "LocalDate" -> time.local().toLocalDate();
            case "LocalTime" -> time.local().toLocalTime();
            case "Timestamp" -> Timestamp.from(time.instant());
            case "Date" ->
                time.zone().equals(ZoneId.systemDefault())
                        ? Date.valueOf(time.local().toLocalDate())
                        : new Date(time.instant().toEpochMilli());
            case "Time" -> new Time(time.instant().toEpochMilli());
            default -> time.instant();
        };
    }
}
