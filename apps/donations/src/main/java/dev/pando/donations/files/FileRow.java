package dev.pando.donations.files;

import java.util.List;

/// A row as it stands in a file. Most rows have the name of a donor, so `toString` tells the place only.
///
/// @param line the number of the physical line on which it starts; the first line of a file is 1
/// @param lastLine the line on which it ends; the same as `line` unless a quoted cell spans lines
/// @param text the row without its line end
/// @param cells none if its quoting is broken
public record FileRow(long line, long lastLine, String text, List<String> cells) {

    /// Whether there is no letter and no digit in it: an empty row, or one of dashes.
    boolean isBlank() {
        for (String cell : cells) {
            if (cell.codePoints().anyMatch(Character::isLetterOrDigit)) {
                return false;
            }
        }
        return true;
    }

    /// The number of cells, without the empty ones at the end.
    static int filledWidth(List<String> cells) {
        int width = cells.size();
        while (width > 0 && PlainText.isBlank(cells.get(width - 1))) {
            width--;
        }
        return width;
    }

    /// The cell of a column; empty if the row ends before it.
    String cell(int column) {
        return column < cells.size() ? unwrapped(cells.get(column)) : "";
    }

    /// Some programs write `="0012"`, so that Excel keeps the zeros, and some fill cells up with U+0000.
    private static String unwrapped(String text) {
        String cell = text.indexOf(0) < 0 ? text : text.replace("\0", "");
        if (cell.length() > 1 && cell.charAt(0) == '\'' && "=+-@\t\r".indexOf(cell.charAt(1)) >= 0) {
            // What `pando export` and others put before a text that a spreadsheet would take for a formula.
            return cell.substring(1);
        }
        return cell.startsWith("=\"") && cell.endsWith("\"") && cell.length() > 2
                ? cell.substring(2, cell.length() - 1)
                : cell;
    }

    @Override
    public String toString() {
        return "line " + line;
    }
}
