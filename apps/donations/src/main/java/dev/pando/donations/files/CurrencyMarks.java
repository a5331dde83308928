package dev.pando.donations.files;

import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.joda.money.CurrencyUnit;

/// Currencies by their codes, and what stands for them beside an amount.
final class CurrencyMarks {

    private static final Map<String, CurrencyUnit> CURRENCIES = CurrencyUnit.registeredCurrencies().stream()
            .filter(currency -> !currency.isPseudoCurrency())
            .collect(Collectors.toUnmodifiableMap(CurrencyUnit::getCode, currency -> currency));

    /// What people write and the JDK does not know for these currencies.
    private static final Map<String, List<String>> WRITTEN = Map.ofEntries(
            Map.entry("AUD", List.of("$", "a$", "au$")),
            Map.entry("BRL", List.of("$", "r$")),
            Map.entry("CAD", List.of("$", "c$", "ca$", "cad$")),
            Map.entry("CHF", List.of("fr", "fr.", "sfr", "sfr.")),
            Map.entry("CNY", List.of("¥", "元", "rmb")),
            Map.entry("CZK", List.of("kč", "kc")),
            Map.entry("DKK", List.of("kr", "kr.", "dkr")),
            Map.entry("EUR", List.of("€", "euro", "euros")),
            Map.entry("GBP", List.of("£", "gb£")),
            Map.entry("HKD", List.of("$", "hk$")),
            Map.entry("HUF", List.of("ft", "ft.")),
            Map.entry("IDR", List.of("rp", "rp.")),
            Map.entry("INR", List.of("₹", "rs", "rs.", "re.")),
            Map.entry("ISK", List.of("kr", "kr.")),
            Map.entry("JPY", List.of("¥", "円", "yen")),
            Map.entry("KRW", List.of("₩", "원")),
            Map.entry("LKR", List.of("rs", "rs.")),
            Map.entry("MYR", List.of("rm")),
            Map.entry("NOK", List.of("kr", "kr.", "nkr")),
            Map.entry("NPR", List.of("rs", "rs.")),
            Map.entry("NZD", List.of("$", "nz$")),
            Map.entry("PKR", List.of("rs", "rs.")),
            Map.entry("PLN", List.of("zł", "zl", "zł.")),
            Map.entry("RUB", List.of("₽", "руб", "руб.", "р", "р.")),
            Map.entry("SEK", List.of("kr", "kr.", "skr", ":-")),
            Map.entry("SGD", List.of("$", "s$")),
            Map.entry("THB", List.of("฿")),
            Map.entry("TND", List.of("dt")),
            Map.entry("TRY", List.of("₺", "tl")),
            Map.entry("UAH", List.of("₴", "грн", "грн.")),
            Map.entry("USD", List.of("$", "us$", "usd$")),
            Map.entry("ZAR", List.of("r")));

    private static final Map<String, Set<String>> MARKS = new ConcurrentHashMap<>();

    private CurrencyMarks() {}

    /// A currency by its ISO 4217 code in either case, or by a sign that no other one has; not gold, test codes and
    /// the like.
    static CurrencyUnit currency(String text) {
        String code = PlainText.of(text).toUpperCase(Locale.ROOT);
        CurrencyUnit currency = CURRENCIES.get(code);
        if (currency != null) {
            return currency;
        }
        if (code.equals("€")) {
            return CurrencyUnit.EUR;
        }
        if (code.isEmpty()) {
            throw new IllegalArgumentException("currency is empty");
        }
        throw new IllegalArgumentException(
                code.matches("[A-Z]{3}")
                        ? "currency " + code + " is not known"
                        : "currency is not a three-letter ISO 4217 code");
    }

    /// Whether a mark can stand for a currency; no mark stands for each.
    static boolean fits(String mark, CurrencyUnit currency) {
        String folded = mark.toLowerCase(Locale.ROOT);
        return mark.isEmpty()
                || folded.equals(currency.getCode().toLowerCase(Locale.ROOT))
                || WRITTEN.getOrDefault(currency.getCode(), List.of()).contains(folded)
                || MARKS.computeIfAbsent(currency.getCode(), CurrencyMarks::localMarks)
                        .contains(folded);
    }

    /// What the currency is called in English, and in the countries that have it.
    private static Set<String> localMarks(String code) {
        Set<String> marks = new TreeSet<>();
        try {
            Currency currency = Currency.getInstance(code);
            marks.add(PlainText.folded(currency.getSymbol(Locale.US)));
            Locale.availableLocales()
                    .filter(locale -> locale.getCountry().length() == 2 && code.equals(codeOf(locale)))
                    .forEach(locale -> marks.add(PlainText.folded(currency.getSymbol(locale))));
        } catch (IllegalArgumentException _) {
            // Joda knows a few that the JDK does not.
        }
        return marks;
    }

    private static String codeOf(Locale locale) {
        try {
            Currency currency = Currency.getInstance(locale);
            return currency == null ? "" : currency.getCurrencyCode();
        } catch (IllegalArgumentException _) {
            return "";
        }
    }
}
