package dev.pando.compat.refactoring;

import dev.pando.compat.refactoring.Type.Declared;
import java.util.List;
import java.util.stream.IntStream;

/// An entity, whatever a build calls its kind and the components of its id.
record Address(int kind, int number) {

    static final int PER_KIND = 6;
    private static final int SLEEPERS = 2;

    static List<Address> all(Schema schema) {
        return schema.kinds().stream()
                .flatMap(kind -> IntStream.range(0, PER_KIND).mapToObj(number -> new Address(kind.id(), number)))
                .toList();
    }

    /// Whether it is left alone for several builds at a time.
    boolean sleeps() {
        return number < SLEEPERS;
    }

    /// No two components have the same value, so a swap addresses another entity.
    Content id(Schema schema) {
        return Content.of(
                schema,
                kind,
                (cell, _, type) -> type instanceof Declared(int id)
                        ? Content.constant(schema.get(id).oldestMember())
                        : Integer.toString(cell.field() * PER_KIND + number));
    }

    @Override
    public String toString() {
        return "entity " + number + " of k" + kind;
    }
}
