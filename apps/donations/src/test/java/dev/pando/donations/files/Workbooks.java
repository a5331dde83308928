package dev.pando.donations.files;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/// Writes small and large workbooks from their XML. Style 1 is a date, 2 a time of day, 3 pounds, 4 a date and time.
public final class Workbooks {

    private static final String RELATIONS = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";

    private final Map<String, Stream<String>> parts = new LinkedHashMap<>();
    private final StringBuilder sheets = new StringBuilder();
    private final StringBuilder relations = new StringBuilder(relation("styles", "styles", "styles.xml"));
    private String properties = "";

    private static String relation(String id, String type, String target) {
        return "<Relationship Id='%s' Type='%s/%s' Target='%s'/>".formatted(id, RELATIONS, type, target);
    }

    static String text(String text) {
        return "<c t='inlineStr'><is><t>" + text + "</t></is></c>";
    }

    static String number(Object number, int style) {
        return "<c s='" + style + "'><v>" + number + "</v></c>";
    }

    static String shared(int index) {
        return "<c t='s'><v>" + index + "</v></c>";
    }

    static String row(String... cells) {
        return "<row>" + String.join("", cells) + "</row>";
    }

    private static Stream<String> within(String start, Stream<String> content, String end) {
        return Stream.concat(Stream.concat(Stream.of(start), content), Stream.of(end));
    }

    /// Writes the only file of a folder: a workbook whose cells are texts.
    public static byte[] ofTexts(Path folder, List<List<String>> rows) throws IOException {
        Stream<String> xml = rows.stream()
                .map(cells -> row(cells.stream().map(Workbooks::text).toArray(String[]::new)));
        new Workbooks().sheet("Gifts", "visible", xml).write(folder);
        try (Stream<Path> files = Files.list(folder)) {
            return Files.readAllBytes(files.findAny().orElseThrow());
        }
    }

    Workbooks from1904() {
        properties = "<workbookPr date1904='1'/>";
        return this;
    }

    Workbooks sheet(String name, String state, Stream<String> rows) {
        String id = "sheet" + parts.size();
        sheets.append("<sheet name='%s' state='%s' r:id='%s'/>".formatted(name, state, id));
        relations.append(relation(id, "worksheet", "/xl/worksheets/" + id + ".xml"));
        return part("xl/worksheets/" + id + ".xml", within("<worksheet><sheetData>", rows, "</sheetData></worksheet>"));
    }

    Workbooks sheet(String... rows) {
        return sheet("Gifts", "visible", Stream.of(rows));
    }

    Workbooks strings(Stream<String> items) {
        relations.append(relation("strings", "sharedStrings", "sharedStrings.xml"));
        return part("xl/sharedStrings.xml", within("<sst>", items.map(item -> "<si>" + item + "</si>"), "</sst>"));
    }

    Workbooks part(String name, Stream<String> content) {
        parts.put(name, content);
        return this;
    }

    Readings write(Path folder) throws IOException {
        part("[Content_Types].xml", Stream.of("<Types/>"));
        String book = relation("book", "officeDocument", "xl/workbook.xml");
        part("_rels/.rels", Stream.of("<Relationships>", book, "</Relationships>"));
        part("xl/_rels/workbook.xml.rels", Stream.of("<Relationships>" + relations + "</Relationships>"));
        part(
                "xl/workbook.xml",
                Stream.of("<workbook xmlns:r='" + RELATIONS + "'>" + properties + "<sheets>" + sheets
                        + "</sheets></workbook>"));
        part("xl/styles.xml", Stream.of("""
            <styleSheet><numFmts><numFmt numFmtId='164' formatCode='[$£-809]#,##0.00;[Red]-#,##0.00'/>
            <numFmt numFmtId='165' formatCode='[$-409]dd/mm/yyyy\\ hh:mm'/></numFmts>
            <cellStyleXfs><xf numFmtId='14'/></cellStyleXfs>
            <cellXfs><xf/><xf numFmtId='14'/><xf numFmtId='21'/><xf numFmtId='164'/><xf numFmtId='165'/></cellXfs>
            </styleSheet>\
            """));
        return zip(folder);
    }

    /// Only the parts, as a plain archive.
    Readings zip(Path folder) throws IOException {
        Path file = Files.createTempFile(folder, "gifts", "");
        try (var zip = new ZipOutputStream(Files.newOutputStream(file))) {
            zip.setLevel(Deflater.BEST_SPEED);
            var out = new BufferedOutputStream(zip);
            for (var part : parts.entrySet()) {
                zip.putNextEntry(new ZipEntry(part.getKey()));
                for (var pieces = part.getValue().iterator(); pieces.hasNext(); ) {
                    out.write(pieces.next().getBytes(StandardCharsets.UTF_8));
                }
                out.flush();
            }
        }
        return new Readings(file);
    }
}
