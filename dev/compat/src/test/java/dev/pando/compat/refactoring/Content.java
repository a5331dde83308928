package dev.pando.compat.refactoring;

import static java.util.Objects.requireNonNull;

import dev.pando.compat.refactoring.Type.Many;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// The meaning of a state, a message or an id. No refactoring changes it.
///
/// It is a flat map from the ids of fields to texts, so it does not depend on names, on order, on the width of a
/// number, or on the record that has the field. That works because no record occurs in two fields of one value. The
/// text of a collection is its size.
///
/// @param root the id of its type
record Content(int root, Map<Cell, String> cells) {

    static final String ABSENT = "absent";

    private static final String RECORD = "record ";
    private static final Cell SERIAL = new Cell(Member.SERIAL.id(), "");

    /// @param indexes the positions in the enclosing lists and maps, such as `[0]{2}`
    record Cell(int field, String indexes) {
        Cell element(Many collection, int index) {
            return new Cell(field, indexes + (collection.isMap() ? "{" + index + "}" : "[" + index + "]"));
        }

        boolean isInList() {
            return indexes.contains("[");
        }
    }

    /// Provides the texts of a new content.
    interface Source {
        /// The type is that of the field, or of its elements.
        String text(Cell cell, Member field, Type type);
    }

    static Content of(Schema schema, int root, Source source) {
        var content = new Content(root, new LinkedHashMap<>());
        content.fillRecord(schema, root, "", source);
        return content;
    }

    private void fillRecord(Schema schema, int id, String indexes, Source source) {
        schema.get(id)
                .members()
                .forEach(field -> fill(schema, new Cell(field.id(), indexes), field, field.type(), source));
    }

    private void fill(Schema schema, Cell cell, Member field, Type type, Source source) {
        String text = source.text(cell, field, type);
        cells.put(cell, text);
        if (type instanceof Many many) {
            for (int i = 0; i < Integer.parseInt(text); i++) {
                fill(schema, cell.element(many, i), field, many.element(), source);
            }
        } else {
            recordOf(text).ifPresent(id -> fillRecord(schema, id, cell.indexes(), source));
        }
    }

    /// The text of a cell that holds a record. It says which case of a sealed interface that is.
    static String record(int id) {
        return RECORD + id;
    }

    /// The inverse of [#record]; empty for other texts.
    static Optional<Integer> recordOf(String text) {
        return text.startsWith(RECORD)
                ? Optional.of(Integer.valueOf(text.substring(RECORD.length())))
                : Optional.empty();
    }

    static String constant(Member constant) {
        return "constant " + constant.id();
    }

    long serial() {
        return Long.parseLong(requireNonNull(cells.get(SERIAL)));
    }

    Content withSerial(long serial) {
        return overwrittenBy(new Content(root, Map.of(SERIAL, Long.toString(serial))));
    }

    /// Keeps the cells that the newer content lacks.
    Content overwrittenBy(Content newer) {
        Map<Cell, String> all = new LinkedHashMap<>(cells);
        all.putAll(newer.cells);
        return new Content(root, all);
    }

    /// The text of a cell, or the initial value if the field is newer than this content.
    Optional<String> text(Cell cell, Member field) {
        return Optional.ofNullable(cells.get(cell)).or(field::initial);
    }
}
