package dev.pando.donations.files;

import de.siegmar.fastcsv.writer.CsvWriter;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import javax.xml.stream.XMLStreamException;

/// Converts the sheets of an `.xlsx` workbook to CSV files, row by row, so that one reader serves both formats. A
/// row's line in the CSV file is its number in the sheet. Formulas give the values that were saved with them.
final class Workbook {

    private static final int ROWS_MAX = 1 << 24;
    private static final int DEFINITIONS_MAX = 1 << 16;
    private static final int LETTERS = 26;
    private static final int HEXADECIMAL = 16;

    /// How a workbook writes characters that XML forbids.
    private static final Pattern ESCAPE = Pattern.compile("_x([0-9A-Fa-f]{4})_");

    record Sheet(String name, boolean hidden, Path csv, int hiddenRows) {}

    private record Relation(String type, String part) {}

    private final ZipFile zip;
    private final String name;
    private final Allowance allowance;
    private final Supplier<Path> newFile;
    private final List<CellFormat> formats = new ArrayList<>();
    private boolean from1904;

    Workbook(ZipFile zip, String name, Allowance allowance, Supplier<Path> newFile) {
        this.zip = zip;
        this.name = name;
        this.allowance = allowance;
        this.newFile = newFile;
    }

    /// The sheets that have cells.
    ///
    /// @throws IllegalArgumentException if there are none, or the workbook is damaged
    List<Sheet> sheets() throws IOException {
        try {
            String book = part(relations(""), "/officeDocument").orElse("xl/workbook.xml");
            Map<String, Relation> relations = relations(book);
            Optional<String> styles = part(relations, "/styles");
            if (styles.isPresent()) {
                readFormats(styles.get());
            }
            try (SharedStrings strings = strings(part(relations, "/sharedStrings"))) {
                List<Sheet> sheets = convertAll(book, relations, strings);
                if (sheets.isEmpty()) {
                    throw new IllegalArgumentException(name + ": has no sheet with data. Pass another file");
                }
                return sheets;
            }
        } catch (XMLStreamException | NumberFormatException e) {
            throw new IllegalArgumentException(
                    name + ": is a damaged workbook (" + PlainText.of(String.valueOf(e.getMessage()))
                            + "). Save it again, as .xlsx or CSV",
                    e);
        }
    }

    private XmlPart open(String part) throws IOException, XMLStreamException {
        ZipEntry entry = zip.getEntry(part);
        if (entry == null) {
            throw new XMLStreamException(part + " is missing");
        }
        return new XmlPart(allowance.open(zip, entry));
    }

    private Map<String, Relation> relations(String of) throws IOException, XMLStreamException {
        String folder = of.substring(0, of.lastIndexOf('/') + 1);
        Map<String, Relation> relations = new HashMap<>();
        try (XmlPart xml = open(folder + "_rels/" + of.substring(folder.length()) + ".rels")) {
            while (xml.next()) {
                if (xml.is("Relationship")) {
                    String target = xml.attribute("Target");
                    String part = target.startsWith("/") ? target.substring(1) : folder + target;
                    relations.put(xml.attribute("Id"), new Relation(xml.attribute("Type"), part));
                    requireAtMost(relations.size(), DEFINITIONS_MAX, "parts");
                }
            }
        }
        return relations;
    }

    private static Optional<String> part(Map<String, Relation> relations, String type) {
        return relations.values().stream()
                .filter(relation -> relation.type().endsWith(type))
                .map(Relation::part)
                .findFirst();
    }

    private SharedStrings strings(Optional<String> part) throws IOException, XMLStreamException {
        if (part.isEmpty() || zip.getEntry(part.get()) == null) {
            return new SharedStrings(Optional.empty(), newFile.get(), newFile.get(), allowance);
        }
        try (XmlPart xml = open(part.get())) {
            return new SharedStrings(Optional.of(xml), newFile.get(), newFile.get(), allowance);
        }
    }

    private void readFormats(String part) throws IOException, XMLStreamException {
        Map<Integer, CellFormat> custom = new HashMap<>();
        try (XmlPart xml = open(part)) {
            while (xml.next()) {
                if (xml.is("numFmt")) {
                    custom.put(number(xml, "numFmtId", 0), CellFormat.of(xml.attribute("formatCode")));
                    requireAtMost(custom.size(), DEFINITIONS_MAX, "formats");
                } else if (xml.is("cellXfs")) {
                    while (xml.nextIn("cellXfs")) {
                        if (xml.is("xf")) {
                            int id = number(xml, "numFmtId", 0);
                            formats.add(custom.getOrDefault(id, CellFormat.builtIn(id)));
                            requireAtMost(formats.size(), DEFINITIONS_MAX, "formats");
                        }
                    }
                }
            }
        }
    }

    private List<Sheet> convertAll(String book, Map<String, Relation> relations, SharedStrings strings)
            throws IOException, XMLStreamException {
        List<Sheet> sheets = new ArrayList<>();
        try (XmlPart xml = open(book)) {
            while (xml.next()) {
                if (xml.is("workbookPr")) {
                    from1904 = isSet(xml, "date1904");
                }
                Relation relation = xml.is("sheet") ? relations.remove(xml.attribute("id")) : null;
                if (relation != null && relation.type().endsWith("/worksheet")) {
                    boolean hidden = !List.of("", "visible").contains(xml.attribute("state"));
                    convert(relation.part(), strings, PlainText.of(xml.attribute("name")), hidden)
                            .ifPresent(sheets::add);
                }
            }
        }
        return sheets;
    }

    /// Empty if the sheet has no value.
    private Optional<Sheet> convert(String part, SharedStrings strings, String title, boolean hidden)
            throws IOException, XMLStreamException {
        Path file = newFile.get();
        int line = 0;
        int hiddenRows = 0;
        try (XmlPart xml = open(part);
                Writer out = Files.newBufferedWriter(file);
                CsvWriter csv = CsvWriter.builder().build(out)) {
            while (xml.next()) {
                if (!xml.is("row")) {
                    continue;
                }
                int number = number(xml, "r", line + 1);
                requireAtMost(number, ROWS_MAX, "rows");
                boolean isHidden = isSet(xml, "hidden");
                List<String> cells = cells(xml, strings);
                if (!cells.isEmpty()) {
                    for (line++; line < number; line++) {
                        allowance.spend(2);
                        csv.writeRecord("", "");
                    }
                    csv.writeRecord(cells);
                    hiddenRows += isHidden ? 1 : 0;
                }
            }
        }
        return line == 0 ? Optional.empty() : Optional.of(new Sheet(title, hidden, file, hiddenRows));
    }

    private List<String> cells(XmlPart xml, SharedStrings strings) throws IOException, XMLStreamException {
        List<String> cells = new ArrayList<>();
        int column = -1;
        int length = 0;
        while (xml.nextIn("row")) {
            if (!xml.is("c")) {
                continue;
            }
            column = column(xml.attribute("r"), column + 1);
            String value = value(xml, strings);
            if (!value.isEmpty()) {
                length += value.length();
                requireAtMost(length, LineReader.LENGTH_MAX, "characters in a row");
                while (cells.size() <= column) {
                    cells.add("");
                }
                cells.set(column, value);
            }
        }
        // A few bytes of a sheet can refer to a long text.
        allowance.spend(length + cells.size());
        return cells;
    }

    /// The place of `AB7`.
    private static int column(String reference, int otherwise) throws XMLStreamException {
        int number = 0;
        for (int i = 0; i < reference.length() && reference.charAt(i) >= 'A' && number <= Shape.COLUMNS_MAX; i++) {
            number = number * LETTERS + Character.toUpperCase(reference.charAt(i)) - 'A' + 1;
        }
        int place = number == 0 ? otherwise : number - 1;
        requireAtMost(place + 1, Shape.COLUMNS_MAX, "columns");
        return place;
    }

    private String value(XmlPart xml, SharedStrings strings) throws IOException, XMLStreamException {
        String type = xml.attribute("t");
        int style = number(xml, "s", 0);
        String stored = "";
        boolean formula = false;
        while (xml.nextIn("c")) {
            if (xml.is("v")) {
                stored = xml.text();
            } else if (xml.is("is")) {
                stored = xml.richText();
            } else {
                formula |= xml.is("f");
            }
        }
        if (stored.isBlank()) {
            return formula && !type.equals("str") ? "#FORMULA" : "";
        }
        return switch (type) {
            case "s" -> oneLine(strings.get(Integer.parseInt(stored.strip())));
            case "b" -> stored.equals("1") ? "true" : "false";
            case "", "n" ->
                (style >= 0 && style < formats.size() ? formats.get(style) : CellFormat.GENERAL).text(stored, from1904);
            default -> oneLine(stored);
        };
    }

    private static String oneLine(String text) {
        String plain = text.contains("_x")
                ? ESCAPE.matcher(text)
                        .replaceAll(escape -> Matcher.quoteReplacement(
                                Character.toString(Integer.parseInt(escape.group(1), HEXADECIMAL))))
                : text;
        return plain.replace('\r', ' ').replace('\n', ' ');
    }

    private static boolean isSet(XmlPart xml, String attribute) {
        return List.of("1", "true").contains(xml.attribute(attribute));
    }

    private static int number(XmlPart xml, String attribute, int otherwise) {
        String text = xml.attribute(attribute);
        return text.isEmpty() ? otherwise : Integer.parseInt(text);
    }

    private static void requireAtMost(int count, int limit, String what) throws XMLStreamException {
        if (count > limit) {
            throw new XMLStreamException("more than " + limit + " " + what);
        }
    }
}
