package dev.pando.donations.files;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Tells the rows that add up others from donations.
final class TotalRows {

    private static final Set<String> LABELS = Set.of(
            "total",
            "totals",
            "grand total",
            "overall total",
            "subtotal",
            "sub total",
            "sub-total",
            "sum",
            "sum total",
            "summe",
            "gesamt",
            "gesamtsumme",
            "gesamtbetrag",
            "endsumme",
            "zwischensumme",
            "insgesamt",
            "total général",
            "total general",
            "somme",
            "sous-total",
            "total geral",
            "soma",
            "suma",
            "suma total",
            "totale",
            "somma",
            "subtotale",
            "totaal",
            "subtotaal",
            "totalt",
            "summa",
            "sum totalt",
            "i alt",
            "yhteensä",
            "razem",
            "ogółem",
            "łącznie",
            "celkem",
            "součet",
            "spolu",
            "összesen",
            "mindösszesen",
            "toplam",
            "genel toplam",
            "итого",
            "всего",
            "сумма",
            "разом",
            "всього",
            "усього",
            "сума",
            "σύνολο",
            "المجموع",
            "الإجمالي",
            "סה\"כ",
            "合計",
            "小計",
            "総計",
            "合计",
            "总计",
            "小计",
            "합계",
            "총계",
            "jumlah",
            "tổng",
            "tổng cộng",
            "รวม",
            "कुल");

    /// Few donors begin with one of these.
    private static final Set<String> FIRST_WORDS =
            LABELS.stream().map(TotalRows::firstWord).collect(Collectors.toUnmodifiableSet());

    /// Colons, years, and the currency in `Total (EUR)`.
    private static final Pattern DECORATION =
            Pattern.compile("\\([^)]*\\)|\\b(?:eur|usd|gbp|chf|aud|cad|inr)\\b|[^\\p{L}\\p{M}\"' -]+|[ -]+$");

    private BigDecimal all = BigDecimal.ZERO;
    private BigDecimal sinceLast = BigDecimal.ZERO;

    /// Adds a donation or, less than zero, a refund.
    void add(BigDecimal amount) {
        all = all.add(amount);
        sinceLast = sinceLast.add(amount);
    }

    /// Whether a row adds up rows above it: it says so, or it has no donor and their sum.
    boolean isTotal(FileRow row, String donor, String amount) {
        if (isLabel(donor)) {
            return true;
        }
        return PlainText.isBlank(donor)
                ? row.cells().stream().anyMatch(TotalRows::isLabel) || isSum(amount)
                : beginsAsLabel(donor) && isSum(amount);
    }

    /// Whether an amount is the sum of the rows above, or of those since the last total.
    boolean isSum(String amount) {
        return Stream.of(all, sinceLast)
                .filter(sum -> sum.signum() != 0)
                .anyMatch(sum -> AmountColumn.canBe(amount, sum));
    }

    /// To be told after each total.
    void startAgain() {
        sinceLast = BigDecimal.ZERO;
    }

    private static String firstWord(String text) {
        int begin = 0;
        while (begin < text.length() && !Character.isLetter(text.charAt(begin))) {
            begin++;
        }
        int end = begin;
        while (end < text.length() && Character.isLetter(text.charAt(end))) {
            end++;
        }
        return text.substring(begin, end).toLowerCase(Locale.ROOT);
    }

    private static boolean isLabel(String cell) {
        return FIRST_WORDS.contains(firstWord(cell))
                && LABELS.contains(
                        PlainText.of(DECORATION.matcher(PlainText.folded(cell)).replaceAll("")));
    }

    private static boolean beginsAsLabel(String donor) {
        if (!FIRST_WORDS.contains(firstWord(donor))) {
            return false;
        }
        String folded = PlainText.folded(donor);
        return LABELS.stream().anyMatch(label -> folded.startsWith(label + " "));
    }
}
