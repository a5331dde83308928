package dev.pando.donations.files;

import static dev.pando.donations.files.Tables.EUR;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.pando.donations.files.FileOptions.Column;
import dev.pando.donations.files.FileOptions.Fixed;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// One table, as people and programs save it.
class DonationFileTest {

    private static final List<String> BOTH = List.of("Ada Li EUR 10.00 x", "Ben Wu EUR 20.50 x");

    @TempDir
    Path folder;

    private List<String> read(String content) {
        return Tables.read(folder, content, EUR);
    }

    private static FileOptions columns(List<String> donor, String amount) {
        return new FileOptions(
                donor,
                amount,
                new Fixed("EUR"),
                new Fixed("x"),
                new FileOptions.Unknown(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "donor,amount\nAda Li,10\nBen Wu,20.5\n",
                "donor;amount\r\nAda Li;10,00\r\nBen Wu;20,50\r\n",
                "donor\tamount\rAda Li\t10\rBen Wu\t20.5",
                "donor|amount\nAda Li|10\nBen Wu|20.5",
                "\"donor\",\"amount\"\n\"Ada Li\",\"10\"\n\"Ben Wu\",\"20.5\"\n",
                "\"donor\", \"amount\"\n\"Ada Li\", \"10\"\n\"Ben Wu\", \"20.5\"\n",
                "sep=;\r\ndonor;amount\r\nAda Li;10\r\nBen Wu;20.5\r\n",
                "sep=,\r\ndonor,amount\r\nAda Li,10\r\nBen Wu,20.5\r\n",
                "\"sep=|\"\ndonor|amount\nAda Li|10\nBen Wu|20.5",
                "Gifts 2024\n\ndonor,amount\nAda Li,10\nBen Wu,20.5\n",
                "Gifts 2024,\n,\ndonor,amount\nAda Li,10\nBen Wu,20.5\n",
                "\"Gifts; all of\n2024\",,\n,,\nno,donor,amount\n1,Ada Li,10\n2,Ben Wu,20.5\n",
                " Donor ,\u00a0AMOUNT\nAda Li,10\nBen Wu,20.5\n",
                "amount,Donor\n10,Ada Li\n20.5,Ben Wu\n",
                "donor,amount,,\nAda Li,10,,\nBen Wu,20.5,,\n",
                "donor,amount\nAda Li,10,,\nBen Wu,20.5,\n",
                "donor,amount,note\nAda Li,10\nBen Wu,20.5,thanks\n",
                "donor,amount\n,\nAda Li,10\n\n,,,\n\u00a0,\" \"\nBen Wu,20.5\n,\n,\n",
                "donor,amount\nAda Li\0,10\0\nBen Wu,20.5\n",
                "donor,amount\n-----,-----\nAda Li,10\nBen Wu,20.5\n```\n",
                "donor,amount\nAda Li,10\ndonor,amount\nBen Wu,20.5\n",
                "donor,amount\nAda Li,\"=\"\"10\"\"\"\nBen Wu,=\"20.5\"\n"
            })
    void aTableIsTheSameHoweverItIsSaved(String content) {
        assertThat(read(content)).isEqualTo(BOTH);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE"})
    void aByteOrderMarkTellsTheEncoding(String charset) {
        byte[] bytes = "\ufeffdonor\tamount\r\nÄda Łi\t10\r\n".getBytes(Charset.forName(charset));

        assertThat(Tables.read(folder, bytes, EUR)).containsExactly("Äda Łi EUR 10.00 x");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE"})
    void utf16IsFoundWithoutAMark(String charset) {
        byte[] bytes = "donor,amount\nŁi,10\n".getBytes(Charset.forName(charset));

        assertThat(Tables.read(folder, bytes, EUR)).containsExactly("Łi EUR 10.00 x");
    }

    @Test
    void anotherEncodingHasToBeSaid() {
        byte[] bytes = "donor,amount\nBjörk,10\n".getBytes(StandardCharsets.ISO_8859_1);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> Tables.read(folder, bytes, EUR))
                .withMessageStartingWith("gifts.csv:2: the byte at offset 15 is not UTF-8. Pass --charset NAME")
                .withMessageContaining("windows-1252");
    }

    @ParameterizedTest
    @ValueSource(strings = {"PK\u0003\u0004", "PK\u0003\u0004donor,amount\nAda,1"})
    void aWorkbookIsNamedAsSuch(String content) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> read(content))
                .withMessageStartingWith("gifts.csv: is a workbook. Save it as CSV");
    }

    @Test
    void columnsHaveNumbersWhereTheyHaveNoNames() {
        String rows = "C1|IND|LI, ADA|GA|01032017|40|P/R \"BI-WEEKLY\"\nC2|IND|WU, BEN|GA|01312017|384|\n";
        FileOptions options = columns(List.of("3"), "6").region(new Column("4")).time(new Column("5"));

        assertThat(Tables.read(folder, rows, options))
                .containsExactly("LI, ADA EUR 40.00 GA 2017-01-03", "WU, BEN EUR 384.00 GA 2017-01-31");
        assertThat(Tables.read(folder, "a|b|c|d|e|f|g\n" + rows, options)).hasSize(2);
    }

    @Test
    void theNameOfADonorCanComeFromTwoColumns() {
        assertThat(Tables.read(
                        folder,
                        "first,last,amount\nAda, Li,10\n,Wu Ltd,20\n",
                        columns(List.of("first", "last"), "amount")))
                .containsExactly("Ada Li EUR 10.00 x", "Wu Ltd EUR 20.00 x");
    }

    @Test
    void columnsOfOneNameMayNotDiffer() {
        FileOptions options = columns(List.of("donor"), "sum");

        assertThat(Tables.read(folder, "donor,sum,sum\nAda,1,1\nBen,2,2\n", options))
                .containsExactly("Ada EUR 1.00 x", "Ben EUR 2.00 x");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Tables.read(folder, "donor,sum,sum\nAda,1,1\nBen,2,3\n", options))
                .withMessage("gifts.csv:3: the columns 2, 3 are all named 'sum' and differ. Pass the number of one,"
                        + " such as --amount 2");
        assertThat(Tables.read(folder, "donor,sum,sum\nAda,1,1\nBen,2,3\n", columns(List.of("donor"), "3")))
                .containsExactly("Ada EUR 1.00 x", "Ben EUR 3.00 x");
    }

    @Test
    void aMissingColumnIsNamedWithWhatToPass() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Tables.read(folder, "donor,amount\nAda,1\n", FileOptions.standard()))
                .withMessage("gifts.csv: no column 'currency'; it has: donor, amount. Pass --currency CODE, or"
                        + " --currency-column COLUMN");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> read("who,amount\nAda,1\n"))
                .withMessage("gifts.csv: no column 'donor'; it has: who, amount. Pass --donor COLUMN");
    }

    @Test
    void aRowOfDonationsIsNotShownAsAHeader() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> read("C1|Ada Li|40\nC2|Ben Wu|50\n"))
                .withMessageContaining("If the file has no header, pass columns by number")
                .withMessageNotContaining("Ada");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Total,30|total 30",
                "TOTAL:,30.00|total 30.00",
                "Summe (EUR),30|total 30",
                "Grand total,31|total 31?",
                ",30|total 30",
                "Total of all gifts,30|total 30",
                "Total of all gifts,7|Total of all gifts EUR 7.00 x",
                "TotalEnergies,30|TotalEnergies EUR 30.00 x",
                ",7|rejected 4 donor is blank"
            })
    void totalsAreNoDonations(String last, String expected) {
        assertThat(read("donor,amount\nAda,10\nBen,20\n" + last + "\n"))
                .containsExactly("Ada EUR 10.00 x", "Ben EUR 20.00 x", expected);
    }

    @Test
    void subtotalsAreNoDonations() {
        assertThat(read("donor,amount\nAda,10\nBen,20\nSubtotal,30\nCy,5\n,5\n,35\n"))
                .containsExactly(
                        "Ada EUR 10.00 x", "Ben EUR 20.00 x", "total 30", "Cy EUR 5.00 x", "total 5", "total 35");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-10", "-10.00", "10.00-", "\u221210", "(10.00)", "-€10", "€-10", "(10 €)", "-10 EUR"})
    void negativeAmountsAreRefunds(String amount) {
        assertThat(read("donor,amount\nAda,5\nAda," + amount + "\n"))
                .containsExactly("Ada EUR 5.00 x", "refund EUR 10.00");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "0.00", "-", "€ -", "-0"})
    void zeroIsNoDonation(String amount) {
        assertThat(read("donor,amount\nAda,5\nAda," + amount + "\n")).containsExactly("Ada EUR 5.00 x", "nothing");
    }

    @Test
    void anAmountMayHaveADateBelowIt() {
        assertThat(read("donor,amount\nAda,\"$5,000.00\n10/23/2020\"\nBen,\"10\n20\"\n"))
                .containsExactly(
                        "rejected 2 amount has a mark that does not stand for EUR (the row ends on line 3)",
                        "rejected 4 amount '10 20' is not a number (the row ends on line 5)");
        assertThat(read("donor,amount\nAda,\"5,000.00\n10/23/2020\"\n")).containsExactly("Ada EUR 5000.00 x");
    }

    @Test
    void aLongRegionIsReadWhole() {
        String region = "Association of Very Long Names ".repeat(6);

        assertThat(Tables.read(folder, "donor,amount,region\nAda,1," + region + "\n", EUR.region(new Column("region"))))
                .containsExactly("Ada EUR 1.00 " + region.strip());
    }

    @Test
    void aFileIsReadAsOftenAsNeeded() throws Exception {
        Path file = Files.writeString(folder.resolve("a.csv"), "donor,amount\nAda,1\n,1\n");
        DonationFile gifts = DonationFile.open(file, EUR);

        for (int i = 0; i < 2; i++) {
            try (var rows = gifts.rows()) {
                assertThat(rows.map(TableRow::toString)).hasSize(2).noneMatch(text -> text.contains("Ada"));
            }
        }
    }
}
