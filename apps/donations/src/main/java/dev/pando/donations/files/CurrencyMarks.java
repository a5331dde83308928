package dev.pando.donations.files;

import java.util.Comparator;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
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

    /// What people write and the JDK does not know for these currencies. Shift-JIS and its Korean counterpart have
    /// the currency sign where ASCII has the backslash.
    private static final Map<String, List<String>> WRITTEN = Map.ofEntries(
            Map.entry("AED", List.of("درهم", "د.إ", "dh", "dhs", "dhs.")),
            Map.entry("BDT", List.of("৳", "tk", "tk.", "টাকা")),
            Map.entry("BHD", List.of("دينار", "د.ب", "bd")),
            Map.entry("DZD", List.of("دينار", "دج", "da")),
            Map.entry("EGP", List.of("جنيه", "ج.م", "le", "e£")),
            Map.entry("ILS", List.of("₪", "nis")),
            Map.entry("IQD", List.of("دينار", "د.ع")),
            Map.entry("IRR", List.of("ريال", "ریال", "﷼")),
            Map.entry("JOD", List.of("دينار", "د.أ", "jd")),
            Map.entry("KES", List.of("ksh", "ksh.", "kshs", "kshs.")),
            Map.entry("KWD", List.of("دينار", "د.ك", "kd")),
            Map.entry("MAD", List.of("درهم", "د.م", "dh", "dhs")),
            Map.entry("NGN", List.of("₦")),
            Map.entry("OMR", List.of("ريال", "ر.ع", "﷼", "ro")),
            Map.entry("PHP", List.of("₱")),
            Map.entry("QAR", List.of("ريال", "ر.ق", "﷼", "qr")),
            Map.entry("SAR", List.of("ريال", "ریال", "ر.س", "ر.س.", "﷼", "sr", "sr.", "riyal", "riyals")),
            Map.entry("VND", List.of("₫", "đ", "vnđ")),
            Map.entry("YER", List.of("ريال", "ر.ي", "﷼")),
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
            Map.entry("IDR", List.of("rp", "rp.", "rupiah")),
            Map.entry("INR", List.of("₹", "rs", "rs.", "re.")),
            Map.entry("ISK", List.of("kr", "kr.")),
            Map.entry("JPY", List.of("¥", "円", "yen", "\\")),
            Map.entry("KRW", List.of("₩", "원", "\\")),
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
            Map.entry("THB", List.of("฿", "บาท", "baht")),
            Map.entry("TND", List.of("dt", "دينار", "د.ت")),
            Map.entry("TRY", List.of("₺", "tl")),
            Map.entry("UAH", List.of("₴", "грн", "грн.")),
            Map.entry("USD", List.of("$", "us$", "usd$")),
            Map.entry("ZAR", List.of("r")));

    private static final Map<String, Set<String>> MARKS = new ConcurrentHashMap<>();

    /// Where currencies share a mark, these are suggested first.
    private static final List<String> LIKELY = List.of("USD", "INR", "JPY", "SAR", "AED", "SEK");

    private static final Map<String, List<CurrencyUnit>> BY_MARK = WRITTEN.keySet().stream()
            .sorted(Comparator.comparing((String code) -> !LIKELY.contains(code))
                    .thenComparing(Comparator.naturalOrder()))
            .flatMap(code -> WRITTEN.getOrDefault(code, List.of()).stream().map(mark -> Map.entry(mark, code)))
            .collect(Collectors.groupingBy(
                    Map.Entry::getKey,
                    Collectors.mapping(entry -> CurrencyUnit.of(entry.getValue()), Collectors.toList())));

    private CurrencyMarks() {}

    /// The currencies that a mark can stand for, the likeliest first.
    static List<CurrencyUnit> meanings(String mark) {
        CurrencyUnit coded = CURRENCIES.get(mark);
        return coded != null ? List.of(coded) : BY_MARK.getOrDefault(mark.toLowerCase(Locale.ROOT), List.of());
    }

    /// The currency that a mark names beyond doubt. A single Latin letter names none.
    static Optional<CurrencyUnit> named(String mark) {
        List<CurrencyUnit> meanings = meanings(mark);
        return meanings.size() == 1 && (mark.length() > 1 || mark.charAt(0) > 'z')
                ? Optional.of(meanings.getFirst())
                : Optional.empty();
    }

    /// The currency of a cell in a currency column.
    static Optional<CurrencyUnit> find(String cell) {
        String text = PlainText.of(cell);
        return Optional.ofNullable(CURRENCIES.get(text.toUpperCase(Locale.ROOT)))
                .or(() -> named(text));
    }

    /// A currency by its ISO 4217 code in either case, or by a sign that no other one has; not gold, test codes and
    /// the like.
    static CurrencyUnit currency(String text) {
        String code = PlainText.of(text).toUpperCase(Locale.ROOT);
        Optional<CurrencyUnit> currency = find(text);
        if (currency.isPresent()) {
            return currency.get();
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
