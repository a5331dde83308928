package dev.pando.proof.chaos.donations;

import java.math.BigDecimal;
import java.util.Currency;
import java.util.List;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A donation that the clients send: the same for the same seed and number, in each process.
record Gift(int number, Kind kind, String currency, BigDecimal amount) {

    /// How the client treats it, besides retrying until it has a response.
    enum Kind {
        PLAIN,
        /// Sends it once more after it was recorded, and reads it.
        AGAIN,
        /// Sends it twice at the same time.
        TWICE,
        /// Sends another amount under its key afterwards, which must be refused or become a conflict.
        REUSED,
        /// Sends it with more decimals than its currency has, which must be refused.
        INVALID
    }

    /// Those of the donations, and of the nodes with `--split`.
    static final List<String> REGIONS = List.of("us-east", "eu-west", "ap-southeast");

    /// With two decimals, none, and three.
    private static final List<String> CURRENCIES = List.of("EUR", "USD", "JPY", "KWD");

    private static final int MINOR_MAX = 1_000_000;
    private static final int EVERY = 50;
    private static final Pattern DONOR = Pattern.compile("Donor (\\d{1,9})");

    static Gift of(long seed, int number) {
        SplittableRandom random = new SplittableRandom(seed * Integer.MAX_VALUE + number);
        Kind kind = switch (random.nextInt(EVERY)) {
            case 0 -> Kind.AGAIN;
            case 1 -> Kind.TWICE;
            case 2 -> Kind.REUSED;
            case 3 -> Kind.INVALID;
            default -> Kind.PLAIN;
        };
        String currency = CURRENCIES.get(random.nextInt(CURRENCIES.size()));
        int decimals = Currency.getInstance(currency).getDefaultFractionDigits();
        return new Gift(number, kind, currency, BigDecimal.valueOf(1 + random.nextInt(MINOR_MAX), decimals));
    }

    /// Finds the donation again in the ledger, whatever id it has there.
    String donor() {
        return "Donor " + number;
    }

    String region() {
        return REGIONS.get(number % REGIONS.size());
    }

    /// The number of the donation that has this donor, if there can be one.
    static OptionalInt numberOf(String donor) {
        Matcher ours = DONOR.matcher(donor);
        return ours.matches() ? OptionalInt.of(Integer.parseInt(ours.group(1))) : OptionalInt.empty();
    }

    /// The amount that the client sends for this purpose.
    BigDecimal sent(Errand errand) {
        if (errand == Errand.REUSE) {
            return amount.add(BigDecimal.ONE);
        }
        return kind == Kind.INVALID
                ? new BigDecimal(amount.toPlainString() + (amount.scale() == 0 ? ".1" : "1"))
                : amount;
    }

    /// As it is written in the books.
    String text() {
        return text(currency, amount);
    }

    String text(Errand errand) {
        return text(currency, sent(errand));
    }

    static String text(String currency, BigDecimal amount) {
        return currency + " " + amount.toPlainString();
    }
}
