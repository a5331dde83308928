package dev.pando.compat.refactoring;

import dev.pando.compat.refactoring.Type.Declared;
import dev.pando.compat.refactoring.Type.Many;
import dev.pando.compat.refactoring.Type.Maybe;
import dev.pando.compat.refactoring.Type.Reference;
import dev.pando.compat.refactoring.Type.Scalar;
import java.time.LocalDate;
import java.time.Period;
import java.util.List;

/// Draws values that use the whole range of a build's types.
record ContentGenerator(Schema schema, Dice dice) {

    private static final int MAX_ELEMENTS = 3;

    Content create(Declaration root) {
        return Content.of(schema, root.id(), (_, _, type) -> draw(type));
    }

    /// Changes some fields at any depth. It deletes no record and changes no element of a list, so Pando can always
    /// tell which record inherits the fields that this build does not know.
    Content update(Content state) {
        return Content.of(schema, state.root(), (cell, _, type) -> {
            String text = state.cells().get(cell);
            if (text == null) {
                return draw(type);
            }
            if (cell.isInList() || Content.recordOf(text).isPresent() || !dice.oneIn(3)) {
                return text;
            }
            return type instanceof Many
                    ? Integer.toString(Math.min(MAX_ELEMENTS, Integer.parseInt(text) + 1))
                    : draw(type);
        });
    }

    String draw(Type type) {
        int number = dice.oneIn(8) ? 0 : dice.between(1, 999);
        return switch (type) {
            case Scalar.INT -> Integer.toString(number);
            case Scalar.LONG -> Long.toString(dice.oneIn(4) ? number * 10_000_000_000L : number);
            case Scalar.DECIMAL -> number + ".25";
            case Scalar.BOOLEAN -> Boolean.toString(dice.oneIn(2));
            case Scalar.TEXT -> number == 0 ? "" : "text" + number;
            case Scalar.DATE -> LocalDate.ofEpochDay(number).toString();
            case Scalar.PERIOD -> Period.ofDays(number).toString();
            case Scalar.ZONE -> dice.pick(List.of("Europe/Berlin", "UTC", "Z", "+05:30"));
            case Scalar.CURRENCY -> dice.pick(List.of("EUR", "JPY", "CHF"));
            case Scalar.LOCALE -> dice.pick(List.of("de-DE", "und", "zh-Hant-TW"));
            case Reference _ -> Integer.toString(number % Address.PER_KIND);
            case Declared(int id) ->
                switch (schema.get(id).role()) {
                    case ENUM -> Content.constant(dice.pick(schema.get(id).members()));
                    case SEALED -> draw(dice.pick(schema.get(id).members()).type());
                    default -> Content.record(id);
                };
            case Maybe(Type element, var _) -> dice.oneIn(4) ? Content.ABSENT : draw(element);
            case Many _ -> Integer.toString(number % MAX_ELEMENTS);
        };
    }
}
