package dev.pando.cli.imports;

import dev.pando.cli.UsageException;
import dev.pando.donations.FileImport.Overlap;
import dev.pando.donations.files.DateOrder;
import dev.pando.donations.files.DecimalMark;
import dev.pando.donations.files.FileOptions;
import dev.pando.donations.files.ReadOptions;
import java.nio.charset.Charset;
import java.nio.charset.IllegalCharsetNameException;
import java.nio.charset.UnsupportedCharsetException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/// How the donations of files are to be read.
public final class ReadingOptions {

    @Option(
            names = "--source",
            paramLabel = "NAME",
            description = {
                "Where the donations come from. Donations without an id get one from this name and their content,",
                "so that importing them again records nothing new. Default: ${DEFAULT-VALUE}."
            })
    String source = "import";

    @Option(names = "--id", paramLabel = "COLUMN", description = "Column of the id. Default: none, see --source.")
    @Nullable
    String id;

    @Option(
            names = "--donor",
            paramLabel = "COLUMN",
            description = {
                "Column of the donor's name: its name in the header, or its number from 1, as for all columns.",
                "Given twice, for the first and the last name, they are put together. Default: donor."
            })
    List<String> donor = List.of("donor");

    @Option(names = "--amount", paramLabel = "COLUMN", description = "Column of the amount. Default: amount.")
    String amount = "amount";

    @Option(names = "--currency", paramLabel = "CODE", description = "Currency of all amounts, such as AUD.")
    @Nullable
    String currency;

    @Option(
            names = "--currency-column",
            paramLabel = "COLUMN",
            description = "Column of the currency. Default: currency, unless --currency is given.")
    @Nullable
    String currencyColumn;

    @Option(names = "--region", paramLabel = "NAME", description = "Region of all donations.")
    @Nullable
    String region;

    @Option(
            names = "--region-column",
            paramLabel = "COLUMN",
            description = "Column of the region. Default: region, unless --region is given.")
    @Nullable
    String regionColumn;

    @Option(names = "--time", paramLabel = "TIME", description = "Time of all donations, such as 2025-01-31.")
    @Nullable
    String time;

    @Option(
            names = "--time-column",
            paramLabel = "COLUMN",
            description = "Column of the time or date. Default: times are unknown.")
    @Nullable
    String timeColumn;

    @Option(
            names = "--delimiter",
            paramLabel = "CHAR",
            description = "What divides the columns, such as ; or tab. Default: found out.",
            converter = DelimiterConverter.class)
    @Nullable
    Character delimiter;

    @Option(
            names = "--charset",
            paramLabel = "NAME",
            description = "Encoding of a file without a byte-order mark, such as windows-1252. Default: UTF-8.")
    @Nullable
    String charset;

    @Option(
            names = "--decimal",
            paramLabel = "MARK",
            description = "What stands before the decimals of an amount: point or comma. Default: found out.",
            converter = DecimalConverter.class)
    @Nullable
    DecimalMark decimal;

    @Option(
            names = "--dates",
            paramLabel = "ORDER",
            description = {
                "What 03/02/13 means: day-first, month-first or year-first; excel if dates are numbers of days.",
                "Default: found out."
            },
            converter = DatesConverter.class)
    @Nullable
    DateOrder dates;

    @Option(
            names = "--overlap",
            paramLabel = "MEANING",
            description = {
                "What it means that some of the donations are recorded already. same: the file was saved again, record",
                "the missing ones. other: these are other donations that look the same, such as those of another"
                        + " month,",
                "record all. Default: ask, and record nothing."
            },
            converter = OverlapConverter.class)
    Overlap overlap = Overlap.ASK;

    static final class DelimiterConverter implements ITypeConverter<Character> {
        @Override
        public Character convert(String value) {
            return switch (value.toLowerCase(Locale.ROOT)) {
                case "tab", "\\t" -> '\t';
                case String one when one.length() == 1 -> value.charAt(0);
                default -> throw new TypeConversionException("'" + value + "' is not one character, nor tab");
            };
        }
    }

    static final class DecimalConverter implements ITypeConverter<DecimalMark> {
        @Override
        public DecimalMark convert(String value) {
            return switch (value) {
                case "." -> DecimalMark.POINT;
                case "," -> DecimalMark.COMMA;
                default -> constant(value, DecimalMark.values());
            };
        }
    }

    static final class DatesConverter implements ITypeConverter<DateOrder> {
        @Override
        public DateOrder convert(String value) {
            return constant(value, DateOrder.values());
        }
    }

    static final class OverlapConverter implements ITypeConverter<Overlap> {
        @Override
        public Overlap convert(String value) {
            return constant(value, Overlap.values());
        }
    }

    private static <E extends Enum<E>> E constant(String value, E[] constants) {
        for (E constant : constants) {
            if (word(constant).equalsIgnoreCase(value)) {
                return constant;
            }
        }
        throw new TypeConversionException("'" + value + "' is none of "
                + String.join(
                        ", ", Stream.of(constants).map(ReadingOptions::word).toList()));
    }

    static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public String source() {
        return source;
    }

    public Overlap overlap() {
        return overlap;
    }

    /// The options that were given.
    public ReadOptions options() {
        var given = new java.util.LinkedHashMap<String, List<String>>();
        given.put("donor", donor);
        given.put("amount", List.of(amount));
        List<String> names = List.of(
                "id", "currency", "currency-column", "region", "region-column", "time", "time-column", "delimiter",
                "charset", "decimal", "dates");
        @Nullable
        Object[] values = {
            id, currency, currencyColumn, region, regionColumn, time, timeColumn, delimiter, charset, decimal, dates
        };
        for (int i = 0; i < values.length; i++) {
            if (values[i] != null) {
                given.put(names.get(i), List.of(values[i] instanceof Enum<?> e ? word(e) : values[i].toString()));
            }
        }
        try {
            return ReadOptions.of(given);
        } catch (IllegalArgumentException e) {
            throw new UsageException("--" + e.getMessage(), e);
        }
    }

    /// The same in the terms of the reader.
    ///
    /// @throws UsageException if two options contradict each other
    public FileOptions fileOptions() {
        try {
            return new FileOptions(
                    donor,
                    amount,
                    value("currency", currency, currencyColumn),
                    value("region", region, regionColumn),
                    time == null && timeColumn == null ? new FileOptions.Unknown() : value("time", time, timeColumn),
                    Optional.ofNullable(id),
                    Optional.ofNullable(delimiter),
                    Optional.ofNullable(charset).map(Charset::forName),
                    Optional.ofNullable(decimal),
                    Optional.ofNullable(dates));
        } catch (IllegalCharsetNameException | UnsupportedCharsetException e) {
            throw new UsageException("--charset: " + charset + " is unknown here; try UTF-8 or windows-1252", e);
        } catch (IllegalArgumentException e) {
            throw new UsageException(e);
        }
    }

    private static FileOptions.Value value(String name, @Nullable String fixed, @Nullable String column) {
        if (fixed != null && column != null) {
            throw new UsageException("pass either --" + name + " or --" + name + "-column, not both");
        }
        return fixed != null ? new FileOptions.Fixed(fixed) : new FileOptions.Column(column == null ? name : column);
    }
}
