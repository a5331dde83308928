package dev.pando.donations.files;

import static dev.pando.donations.files.Readings.EUR;
import static dev.pando.donations.files.Workbooks.number;
import static dev.pando.donations.files.Workbooks.row;
import static dev.pando.donations.files.Workbooks.shared;
import static dev.pando.donations.files.Workbooks.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pando.donations.FolderFixture;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Workbooks, archives, and the formats that are refused.
class WorkbookTest extends FolderFixture {

    private static final String HEADER = row(text("donor"), text("amount"));

    @Test
    void numbersDatesAndCurrencyFormatsKeepTheirMeaning() throws IOException {
        Readings book = new Workbooks()
                .sheet(
                        row(text("donor"), text("amount"), text("date"), text("time")),
                        row(text("Ada"), number("19.899999999999999", 0), number(45_688, 1), number(0.75, 2)),
                        row(text("Ben"), number(1250, 3), number(45_689, 1), number(0, 2)),
                        row(text("Cy"), text("1.250 KWD"), number(45_690, 1)))
                .write(folder);

        assertThat(book.items(EUR))
                .containsExactly(
                        "Ada EUR 19.90 2025-01-31T18:00:00Z", "Ben GBP 1250.00 2025-02-01", "Cy KWD 1.250 2025-02-02");
    }

    @Test
    void aNumberWithThreeDecimalsIsNoThousand() throws IOException {
        Readings book = new Workbooks()
                .sheet(HEADER, row(text("Ada"), number(1.234, 0)))
                .write(folder);

        assertThat(book.answered(EUR + "decimal = comma", "round")).containsExactly("Ada EUR 1.23");
    }

    @Test
    void hiddenRowsAndErrorValuesGetNotes() throws IOException {
        Readings book = new Workbooks()
                .sheet(HEADER, row("<c t='e'><v>#N/A</v></c>", number(1, 0)).replace("<row>", "<row hidden='1'>"))
                .write(folder);

        assertThat(book.items(EUR)).containsExactly("Anonymous EUR 1.00");
        assertThat(String.join("\n", book.preview(EUR).notes())).contains("hidden rows", "error value");
    }

    @Test
    void aLiteralInADateFormatIsNoCurrency() {
        assertThat(CellFormat.of("[$-FC22]d\\ mmmm\\ yyyy\" р.\";@").isTime()).isTrue();
        assertThat(CellFormat.of("#,##0.00\" р.\"")).isEqualTo(new CellFormat(false, "р."));
    }

    @Test
    void datesMayCountFrom1904() throws IOException {
        Readings book = new Workbooks()
                .from1904()
                .sheet(
                        row(text("donor"), text("amount"), text("date")),
                        row(text("A"), number(1, 0), number(44_226.5, 4)))
                .write(folder);

        assertThat(book.items(EUR)).containsExactly("A EUR 1.00 2025-01-31T12:00:00Z");
    }

    @Test
    void sharedStringsAreJoinedWithoutTheirPhoneticReadings() throws IOException {
        Readings book = new Workbooks()
                .strings(Stream.of("<r><t>山</t></r><r><t>田</t></r><rPh><t>ヤマダ</t></rPh>", "<t>A &amp;_x000D_B</t>"))
                .sheet(HEADER, row(shared(0), number(1, 0)), row(shared(1), number(2, 0)))
                .write(folder);

        assertThat(book.items(EUR)).containsExactly("山田 EUR 1.00", "A & B EUR 2.00");
    }

    @Test
    void linesAreRowNumbersAndMissingCellsAreEmpty() throws IOException {
        Readings book = new Workbooks()
                .sheet(
                        HEADER,
                        "<row r='7'><c r='B7'><f>1+1</f><v>2</v></c></row>",
                        row(text("Ben"), "<c t='e'><v>#REF!</v></c>"),
                        row(text("Cy"), "<c><f>1+1</f></c>"))
                .write(folder);

        Preview preview = book.preview(EUR + "totals = record");

        assertThat(preview.first()).extracting(item -> item.row().line()).containsExactly(7L);
        assertThat(preview.accounts().rejected().count()).isEqualTo(2);
    }

    @Test
    void severalSheetsRaiseAQuestion() throws IOException {
        Readings book = new Workbooks()
                .sheet("Jan", "visible", Stream.of(HEADER, row(text("Ada"), number(1, 0))))
                .sheet("Empty", "visible", Stream.of())
                .sheet("Old", "hidden", Stream.of(HEADER, row(text("Cy"), number(3, 0))))
                .sheet("Feb", "visible", Stream.of(HEADER, row(text("Ben"), number(2, 0))))
                .write(folder);

        assertThat(book.answered(EUR, "sheet")).containsExactly("Ada EUR 1.00", "Ben EUR 2.00");
        assertThat(book.items(EUR + "sheet = old")).containsExactly("Cy EUR 3.00");
    }

    @Test
    void aSheetWithoutNumbersGetsOnlyANote() throws IOException {
        Readings book = new Workbooks()
                .sheet("Help", "visible", Stream.of(row(text("Read me"))))
                .sheet(HEADER, row(text("Ada"), number(1, 0)))
                .write(folder);

        assertThat(book.items(EUR)).containsExactly("Ada EUR 1.00");
        assertThat(book.preview(EUR).notes()).contains("these sheets are not read: Help");
    }

    @Test
    void eachFileOfAnArchiveIsATableUntilTheReadingIsClosed() throws IOException {
        Readings zip = new Workbooks()
                .part("../a.csv", Stream.of("donor,amount\nAda,1\n"))
                .part("__MACOSX/._a.csv", Stream.of("\0\0"))
                .part("2025/b.csv", Stream.of("amount;donor\n2;Ben\n"))
                .zip(folder);

        assertThat(zip.items(EUR)).containsExactly("Ada EUR 1.00", "Ben EUR 2.00");
        Reading reading = zip.open(EUR);
        DonationFile last = reading.files().getLast();
        reading.close();
        assertThat(last.name()).isEqualTo("gifts/2025/b.csv");
        assertThatThrownBy(last::items).isInstanceOf(UncheckedIOException.class);
    }

    @Test
    @Tag("slow")
    void aZipBombIsRefused() throws IOException {
        Readings zip = new Workbooks()
                .part("a.csv", Stream.generate(() -> "\n".repeat(1 << 20)).limit(40))
                .zip(folder);

        assertThatIllegalArgumentException().isThrownBy(() -> zip.open(EUR)).withMessageContaining("unpacks to more");
    }

    @Test
    @Tag("slow")
    void aLongSharedStringCannotBeMultiplied() throws IOException {
        Readings book = new Workbooks()
                .strings(Stream.of("<t>" + "x".repeat(30_000) + "</t>"))
                .sheet("Gifts", "visible", Stream.generate(() -> row(shared(0))).limit(1_000))
                .write(folder);

        assertThatIllegalArgumentException().isThrownBy(() -> book.open(EUR)).withMessageContaining("unpacks to more");
    }

    @Test
    void entitiesAreNotExpanded() throws IOException {
        Path secret = Files.writeString(folder.resolve("secret"), "Ada");
        Readings book = new Workbooks()
                .sheet()
                .part(
                        "xl/worksheets/sheet0.xml",
                        Stream.of(
                                "<!DOCTYPE w [<!ENTITY e SYSTEM '" + secret.toUri() + "'>]><w>",
                                HEADER,
                                row(text("&e;"), number(1, 0)),
                                "</w>"))
                .write(folder);

        assertThatIllegalArgumentException().isThrownBy(() -> book.open(EUR)).withMessageContaining("damaged");
    }

    @Property(tries = 200, seed = "46")
    @net.jqwik.api.Tag("slow")
    void aDamagedWorkbookIsRefusedOrReadUnchanged(@ForAll Random random) throws IOException {
        byte[] bytes = Files.readAllBytes(new Workbooks()
                .sheet(HEADER, row(text("Ada"), number(125, 0)))
                .write(folder)
                .file());
        byte[] damaged =
                Arrays.copyOf(bytes, random.nextInt(10) == 0 ? 4 + random.nextInt(bytes.length - 4) : bytes.length);
        int place = 3 + random.nextInt(damaged.length - 3);
        damaged[place] = (byte) (damaged[place] ^ (place == 3 ? 0 : 1 << random.nextInt(8)));
        try {
            assertThat(Readings.of(folder, damaged).items(EUR)).containsExactly("Ada EUR 125.00");
        } catch (IllegalArgumentException e) {
            assertThat(e).hasMessageStartingWith("gifts");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "<?xml version='1.0'?>~<Document xmlns='urn:iso:std:iso:20022:tech:xsd:camt.052.001.08'>|CAMT",
                "OFXHEADER:100~DATA:OFXSGML|OFX",
                "<?xml version='1.0'?>~<?OFX OFXHEADER='200'?>|OFX",
                ":20:STARTUMS~:25:12345678/1~:28C:0~|MT940",
                "{1:F01BANK}{4:~:20:X~:25:1~|MT940",
                "%PDF-1.7|PDF",
                "<html><table>|HTML"
            })
    void otherFormatsAreRefusedByName(String content, String name) {
        assertThatIllegalArgumentException()
                .isThrownBy(
                        () -> Readings.of(folder, content.replace('~', '\n')).open(EUR))
                .withMessageContainingAll(name, "CSV");
    }

    @Test
    void otherWorkbooksAreRefusedByName() throws IOException {
        Readings ods = new Workbooks()
                .part("mimetype", Stream.of("application/vnd.oasis.opendocument.spreadsheet"))
                .part("content.xml", Stream.of("<x/>"))
                .zip(folder);
        Readings xls = Readings.of(folder, new byte[] {(byte) 0xd0, (byte) 0xcf, 0x11, (byte) 0xe0});

        assertThatIllegalArgumentException().isThrownBy(() -> ods.open(EUR)).withMessageContaining(".ods");
        assertThatIllegalArgumentException().isThrownBy(() -> xls.open(EUR)).withMessageContaining("an .xls workbook");
    }
}
