package dev.pando.donations.internal.imports;

import dev.pando.donations.Donation;
import dev.pando.donations.Donor;
import dev.pando.donations.files.DonationFile;
import dev.pando.donations.files.FileRow;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.joda.money.Money;

/// The cells of an export. The reader of files tidies text and knows no zakat, so an import takes from the cells
/// what it needs to restore the same books.
public final class ExportCells {

    /// Release 0.2 wrote the first eight.
    public static final List<String> COLUMNS =
            List.of("id", "donor", "amount", "currency", "region", "time", "zakat", "source", "refund_of", "reason");

    private static final String HEADER_START = String.join(",", COLUMNS.subList(0, COLUMNS.indexOf("source") + 1));

    /// A spreadsheet would run such a text as a formula. Leading apostrophes match too, so that escaping is
    /// reversible.
    private static final Pattern FORMULA = Pattern.compile("(?s)'*[=+@\t\r-].*");

    /// A spreadsheet that splits at semicolons also begins a cell within a text. Quoting does not prevent that,
    /// because the opening quote is then in the middle of a cell.
    private static final String INNER_FORMULA = "(?<=[;\r\n])%s(?=['\" \t]*[=+@-])";

    private static final Pattern INNER_START = Pattern.compile(INNER_FORMULA.formatted(""));
    private static final Pattern INNER_ESCAPE = Pattern.compile(INNER_FORMULA.formatted("'"));

    private static final Pattern AMOUNT = Pattern.compile("[0-9]{1,15}(\\.[0-9]{1,4})?");

    private ExportCells() {}

    public static String escaped(String text) {
        String cell = INNER_START.matcher(text).replaceAll("'");
        return FORMULA.matcher(cell).matches() ? "'" + cell : cell;
    }

    /// The text that was exported; empty if the file is no export, or the cell is blank.
    static Optional<String> text(DonationFile file, FileRow row, String column) {
        int index = COLUMNS.indexOf(column);
        if (index >= row.cells().size() || !file.header().orElse("").startsWith(HEADER_START)) {
            return Optional.empty();
        }
        String cell = INNER_ESCAPE.matcher(row.cells().get(index)).replaceAll("");
        boolean isEscaped = cell.startsWith("'") && FORMULA.matcher(cell).matches();
        return Optional.of(isEscaped ? cell.substring(1) : cell).filter(text -> !text.isBlank());
    }

    /// The exported text if the reader has only tidied it; otherwise an option has replaced it, and that holds.
    static String exact(DonationFile file, FileRow row, String column, String read) {
        return text(file, row, column)
                .filter(cell -> tidied(cell).equals(tidied(read)))
                .orElse(read);
    }

    private static String tidied(String text) {
        return GiftIds.normalised(text).replaceAll("['\"= ]", "");
    }

    static Donation exact(DonationFile file, FileRow row, Donation read) {
        var donor = new Donor(exact(file, row, "donor", read.donor().name()));
        return new Donation(read.id(), donor, read.amount(), exact(file, row, "region", read.region()), read.time());
    }

    static Optional<Money> zakat(DonationFile file, FileRow row, Money amount) {
        return text(file, row, "zakat")
                .filter(cell -> AMOUNT.matcher(cell).matches())
                .map(BigDecimal::new)
                .filter(zakat -> zakat.scale() <= amount.getScale())
                .map(amount::withAmount);
    }
}
