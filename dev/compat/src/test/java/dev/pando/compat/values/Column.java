package dev.pando.compat.values;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.sql.Date;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Currency;
import java.util.Locale;
import java.util.UUID;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;

/// The columns of the table `cells`, each with the parameters that a program might write into it.
enum Column {
    TEXT("text", String.class),
    WHOLE("bigint", Long.class),
    DECIMAL("numeric", BigDecimal.class),
    FLOATING("double precision", Double.class),
    FLAG("boolean", Boolean.class),
    BYTES("bytea", byte[].class),
    ID("uuid", UUID.class),
    INSTANT("timestamptz", Timestamp.class),
    DATE("date", Date.class),
    TIME("time", LocalTime.class),
    LOCAL("timestamp", LocalDateTime.class);

    private final String sqlType;
    private final Class<?> javaType;

    Column(String sqlType, Class<?> javaType) {
        this.sqlType = sqlType;
        this.javaType = javaType;
    }

    String sqlName() {
        return "a_" + name().toLowerCase(Locale.ROOT);
    }

    String definition() {
        return sqlName() + " " + sqlType;
    }

    /// The first column of a row, as a value that a query can bind again.
    Object read(ResultSet row) throws SQLException {
        return switch (this) {
            case DECIMAL -> row.getBigDecimal(1).stripTrailingZeros();
            case BYTES -> row.getBytes(1);
            default -> row.getObject(1, javaType);
        };
    }

    Arbitrary<?> parameters() {
        return switch (this) {
            case TEXT ->
                Arbitraries.<Object>oneOf(
                        texts(),
                        Arbitraries.chars().range('\0', 'c'),
                        Arbitraries.of(DayOfWeek.class),
                        zones(),
                        Arbitraries.<Object>of(
                                Currency.getInstance("EUR"),
                                Locale.GERMANY,
                                URI.create("a:b"),
                                YearMonth.of(2020, 5),
                                MonthDay.of(2, 29)));
            case WHOLE ->
                Arbitraries.<Object>oneOf(
                        Arbitraries.bytes(),
                        Arbitraries.shorts(),
                        Arbitraries.integers(),
                        Arbitraries.longs(),
                        Arbitraries.longs().map(BigInteger::valueOf),
                        times().map(Year::from));
            case DECIMAL ->
                Arbitraries.longs()
                        .between(-999_999_999_999_999L, 999_999_999_999_999L)
                        .map(digits -> BigDecimal.valueOf(digits, 4));
            case FLOATING ->
                Arbitraries.<Object>oneOf(
                        Arbitraries.doubles().withSpecialValue(Double.POSITIVE_INFINITY), Arbitraries.floats());
            case FLAG -> Arbitraries.of(true, false);
            case BYTES -> Arbitraries.bytes().array(byte[].class).ofMaxSize(3);
            case ID -> Arbitraries.longs().map(bits -> new UUID(bits, ~bits));
            case INSTANT ->
                times().flatMap(time -> Arbitraries.<Object>of(
                        time,
                        time.toInstant(),
                        time.toOffsetDateTime(),
                        Timestamp.from(time.toInstant()),
                        java.util.Date.from(time.toInstant())));
            case DATE ->
                times().map(ZonedDateTime::toLocalDate)
                        .flatMap(date -> Arbitraries.<Object>of(date, Date.valueOf(date)));
            case TIME ->
                times().map(ZonedDateTime::toLocalTime)
                        .flatMap(time -> Arbitraries.<Object>of(time, Time.valueOf(time)));
            case LOCAL -> times().map(ZonedDateTime::toLocalDateTime);
        };
    }

    static Arbitrary<String> texts() {
        return Arbitraries.strings().withChars("aB1 '?%é€\0").ofMaxLength(3);
    }

    static Arbitrary<ZoneId> zones() {
        return Arbitraries.of("Z", "-09:30", "Europe/Berlin").map(ZoneId::of);
    }

    /// Many of them are within one second, where texts of different lengths sort wrongly.
    private static Arbitrary<ZonedDateTime> times() {
        return Combinators.combine(
                        Arbitraries.oneOf(
                                Arbitraries.of(1_588_291_199L, 1_588_291_200L),
                                Arbitraries.longs().between(-1_000_000_000L, 200_000_000_000L)),
                        Arbitraries.of(0, 499, 500, 500_000_000, 500_100_000, 123_456_789, 999_999_999),
                        zones())
                .as((seconds, nanos, zone) ->
                        Instant.ofEpochSecond(seconds, nanos).atZone(zone));
    }
}
