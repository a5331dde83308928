package dev.pando.donations.files;

import java.nio.charset.Charset;
import java.util.List;
import java.util.Optional;

/// How to read a file of donations. Whatever is empty is found out from the file.
///
/// A column is given by its name in the header, in any case, or by its number from 1.
///
/// @param donor the columns of the donor's name, such as those of the first and the last name
/// @param id the column of the donation's id, if there is one
/// @param decimal what stands before the decimals of an amount
/// @param dates what `03/02/13` means
public record FileOptions(
        List<String> donor,
        String amount,
        Value currency,
        Value region,
        Value time,
        Optional<String> id,
        Optional<Character> delimiter,
        Optional<Charset> charset,
        Optional<DecimalMark> decimal,
        Optional<DateOrder> dates) {

    /// Where a value comes from.
    public sealed interface Value permits Column, Fixed, Unknown {}

    /// The cell of the row in this column.
    public record Column(String name) implements Value {}

    /// The same value for each row.
    public record Fixed(String text) implements Value {}

    /// Nobody says.
    public record Unknown() implements Value {}

    public FileOptions {
        donor = List.copyOf(donor);
        if (donor.isEmpty()) {
            throw new IllegalArgumentException("donor: name a column");
        }
        if (currency instanceof Unknown || region instanceof Unknown) {
            throw new IllegalArgumentException("currency and region: name a column or a value");
        }
        delimiter.ifPresent(character -> {
            if (character == '"' || character == '\n' || character == '\r') {
                throw new IllegalArgumentException("delimiter must not be a quote or a line break");
            }
        });
    }

    /// The columns `donor`, `amount`, `currency` and `region`; times are unknown.
    public static FileOptions standard() {
        return new FileOptions(
                List.of("donor"),
                "amount",
                new Column("currency"),
                new Column("region"),
                new Unknown(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    public FileOptions currency(Value value) {
        return new FileOptions(donor, amount, value, region, time, id, delimiter, charset, decimal, dates);
    }

    public FileOptions region(Value value) {
        return new FileOptions(donor, amount, currency, value, time, id, delimiter, charset, decimal, dates);
    }

    public FileOptions time(Value value) {
        return new FileOptions(donor, amount, currency, region, value, id, delimiter, charset, decimal, dates);
    }
}
