package dev.pando.cli.demo;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// What a terminal shows after some output. It knows the escape codes of [LiveView].
final class Screen {

    private static final Pattern TOKEN = Pattern.compile("\\e\\[\\??(\\d*)([A-Za-z])|\\R|.");
    private static final String BARS = "▁▂▃▄▅▆▇█";
    private static final String PLAIN = "#e6edf3";
    private static final Map<String, String> COLOURS =
            Map.of("2", "#9198a1", "31", "#ff7b72", "32", "#3fb950", "33", "#e3b341");
    private static final int CELL_WIDTH = 9;
    private static final int CELL_HEIGHT = 20;
    private static final int MARGIN = 18;
    private static final int COLUMNS = 80;

    private final List<List<Cell>> rows = new ArrayList<>(List.of(new ArrayList<>()));

    private record Cell(char symbol, String colour) {}

    Screen(String output) {
        String colour = PLAIN;
        for (Matcher token = TOKEN.matcher(output); token.find(); ) {
            String command = token.group(2);
            if ("F".equals(command)) {
                // The view erases all that is below after it has gone up.
                rows.subList(rows.size() - 1 - Integer.parseInt(token.group(1)), rows.size() - 1)
                        .clear();
            } else if ("m".equals(command)) {
                colour = COLOURS.getOrDefault(token.group(1), PLAIN);
            } else if (token.group().endsWith("\n")) {
                rows.add(new ArrayList<>());
            } else if (command == null) {
                rows.getLast().add(new Cell(token.group().charAt(0), colour));
            }
        }
        rows.removeLast();
    }

    List<String> lines() {
        return rows.stream()
                .map(row -> row.stream().map(cell -> "" + cell.symbol()).collect(Collectors.joining()))
                .toList();
    }

    /// Bars are shapes, and each word has its position, so the picture looks the same with any font.
    String svg(String title) {
        int width = COLUMNS * CELL_WIDTH + 2 * MARGIN;
        int height = rows.size() * CELL_HEIGHT + 2 * MARGIN;
        StringBuilder svg = new StringBuilder(String.format(Locale.ROOT, """
            <svg xmlns="http://www.w3.org/2000/svg" width="%1$d" height="%2$d" viewBox="0 0 %1$d %2$d" role="img" \
            font-family="ui-monospace, Menlo, Consolas, 'DejaVu Sans Mono', monospace" font-size="15">
            <title>%3$s</title>
            <rect width="%1$d" height="%2$d" rx="10" fill="#151b23"/>
            """, width, height, title));
        for (int y = 0; y < rows.size(); y++) {
            List<Cell> row = rows.get(y);
            int start = 0;
            for (int x = 1; x <= row.size(); x++) {
                if (x == row.size() || !isSameRun(row.get(start), row.get(x))) {
                    svg.append(run(row.subList(start, x), MARGIN + start * CELL_WIDTH, MARGIN + (y + 1) * CELL_HEIGHT));
                    start = x;
                }
            }
            svg.append(row.isEmpty() ? "" : "\n");
        }
        return svg.append("</svg>\n").toString();
    }

    private static boolean isSameRun(Cell one, Cell other) {
        return one.equals(other) || (one.colour().equals(other.colour()) && isText(one) && isText(other));
    }

    private static boolean isText(Cell cell) {
        return (" ━" + BARS).indexOf(cell.symbol()) < 0;
    }

    private static String run(List<Cell> cells, int left, int bottom) {
        Cell first = cells.getFirst();
        int width = cells.size() * CELL_WIDTH;
        if (first.symbol() == ' ') {
            return "";
        }
        if (isText(first)) {
            String text = cells.stream().map(cell -> "" + cell.symbol()).collect(Collectors.joining());
            return String.format(
                    Locale.ROOT,
                    "<text x=\"%d\" y=\"%d\" textLength=\"%d\" fill=\"%s\">%s</text>",
                    left,
                    bottom - 5,
                    width,
                    first.colour(),
                    text.replace("&", "&amp;").replace("<", "&lt;"));
        }
        boolean isLine = first.symbol() == '━';
        int height = isLine ? 2 : (BARS.indexOf(first.symbol()) + 1) * CELL_HEIGHT / BARS.length();
        return String.format(
                Locale.ROOT,
                "<rect x=\"%d\" y=\"%d\" width=\"%d\" height=\"%d\" fill=\"%s\" shape-rendering=\"crispEdges\"/>",
                left,
                isLine ? bottom - CELL_HEIGHT / 2 - 1 : bottom - height,
                width,
                height,
                first.colour());
    }
}
