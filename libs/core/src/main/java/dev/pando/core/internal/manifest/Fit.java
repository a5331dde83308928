package dev.pando.core.internal.manifest;

import dev.pando.core.internal.schema.Declaration;
import dev.pando.core.internal.schema.Form;
import dev.pando.core.internal.schema.Schema;
import dev.pando.core.internal.schema.TypeRef;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Walks a written type beside the type that reads it, and notes what the real reader would meet.
final class Fit {

    /// A field, or the whole value.
    record Slot(String type, String name) {
        static final Slot ROOT = new Slot(Form.ROOT, Form.ROOT);
    }

    /// A field that only one side has.
    record Unpaired(Slot slot, Declaration.Field field) {}

    record Retyped(Slot slot, TypeRef written, TypeRef read) {
        Evidence evidence() {
            return new Evidence.Has(slot.type(), slot.name(), written.labels());
        }

        /// As [#evidence], without the values that both types write alike.
        Optional<Evidence> distinction() {
            return Optional.of(without(written.labels(), read.labels()))
                    .filter(labels -> !labels.isEmpty())
                    .map(labels -> new Evidence.Has(slot.type(), slot.name(), labels));
        }
    }

    /// A type, or a constant of `owner`, that the reader does not have.
    ///
    /// @param successors the names in its place that only the reader has
    record Vanished(Slot slot, Optional<String> owner, String name, List<String> successors) {
        String fullName() {
            return owner.map(type -> type + "$").orElse("") + name;
        }

        Evidence evidence() {
            return owner.<Evidence>map(type -> new Evidence.Has(type, name)).orElse(new Evidence.OfType(name));
        }
    }

    record Records(String type, Declaration.Fields written, Declaration.Fields read) {}

    /// How far two types are apart. A converted field weighs more than a missing one, which any deploy may add.
    record Distance(int surplus, int converted, int missing) implements Comparable<Distance> {
        static final Distance ZERO = new Distance(0, 0, 0);
        static final Distance INFINITE = new Distance(Integer.MAX_VALUE, 0, 0);

        /// The order in which the real reader prefers its candidates.
        static final Comparator<Distance> OF_READER =
                Comparator.comparingInt(Distance::surplus).thenComparingInt(each -> each.converted + each.missing);

        private static final Comparator<Distance> ORDER = Comparator.comparingInt(Distance::surplus)
                .thenComparingInt(Distance::converted)
                .thenComparingInt(Distance::missing);

        /// Between a stored record and a declaration.
        ///
        /// @param writes whether a field's values can have a label
        static Distance of(Form form, Declaration.Fields record, BiPredicate<Declaration.Field, String> writes) {
            int shared = 0;
            int converted = 0;
            for (Declaration.Field field : record.fields()) {
                String label = form.members().get(field.name());
                if (label != null) {
                    shared++;
                    converted += writes.test(field, label) ? 0 : 1;
                }
            }
            return new Distance(
                    form.members().size() - shared, converted, record.fields().size() - shared);
        }

        Distance plus(Distance other) {
            return new Distance(surplus + other.surplus, converted + other.converted, missing + other.missing);
        }

        @Override
        public int compareTo(Distance other) {
            return ORDER.compare(this, other);
        }
    }

    /// Each type holds all values of those before it. Of floating-point numbers, that is true of the finite ones.
    private static final List<List<String>> WIDENINGS = List.of(
            List.of("byte", "short", "int", "long", "BigInteger", "BigDecimal"),
            List.of("byte", "short", "float", "double", "BigDecimal"),
            List.of("int", "double"));

    private static final List<String> PRIMITIVES =
            List.of("boolean", "char", "byte", "short", "int", "long", "float", "double");

    final Schema written;
    final Schema read;
    final List<Records> records = new ArrayList<>();

    /// Without the reader's `@RemovedFields`.
    final List<Unpaired> lost = new ArrayList<>();

    final List<Unpaired> removed = new ArrayList<>();
    final List<Unpaired> gained = new ArrayList<>();
    final SequencedSet<Retyped> widened = new LinkedHashSet<>();

    /// The reader refuses some or all of their values.
    final SequencedSet<Retyped> narrowed = new LinkedHashSet<>();

    final List<Vanished> vanished = new ArrayList<>();

    private final Set<List<String>> visited = new HashSet<>();

    Fit(Schema written, Schema read) {
        this.written = written;
        this.read = read;
        walk(new Retyped(Slot.ROOT, written.root(), read.root()), written.root(), read.root());
    }

    Distance distance() {
        return new Distance(
                lost.size() + removed.size(), widened.size() + narrowed.size() + vanished.size(), gained.size());
    }

    boolean isExact() {
        return distance().equals(Distance.ZERO);
    }

    /// The fields whose values the reader converts or refuses.
    Set<Slot> retyped() {
        return Stream.concat(widened.stream(), narrowed.stream())
                .map(Retyped::slot)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /// The written fields, types and constants that the reader does not have in the same form.
    Set<Slot> mismatches() {
        Set<Slot> slots = new HashSet<>(retyped());
        Stream.concat(lost.stream(), removed.stream()).forEach(field -> slots.add(field.slot()));
        vanished.forEach(gone -> slots.add(new Slot(gone.owner().orElse(Form.ROOT), gone.name())));
        return slots;
    }

    /// The [#mismatches], and the fields that only the reader has.
    Set<Slot> differences() {
        Set<Slot> slots = mismatches();
        gained.forEach(field -> slots.add(field.slot()));
        return slots;
    }

    /// Whether a record occurs within the key of a map or the element of a set.
    boolean isInKey(String record) {
        return isInKey(record, read.root(), false, new HashSet<>());
    }

    private boolean isInKey(String record, TypeRef type, boolean isKey, Set<Map.Entry<String, Boolean>> seen) {
        return switch (type) {
            case TypeRef.Scalar _ -> false;
            case TypeRef.Container(String name, List<TypeRef> arguments) ->
                isInKey(record, arguments.getFirst(), isKey || name.equals("Set") || name.equals("Map"), seen)
                        || isInKey(record, arguments.getLast(), isKey, seen);
            case TypeRef.Named(List<String> cases) ->
                cases.stream()
                        .anyMatch(key -> (isKey && TypeRef.nameOf(key).equals(record))
                                || (seen.add(Map.entry(key, isKey))
                                        && read.declaration(key) instanceof Declaration.Fields fields
                                        && fields.fields().stream()
                                                .anyMatch(field -> isInKey(record, field.type(), isKey, seen))));
        };
    }

    /// The written type of a field, also within a vanished record, which the walk does not enter.
    Optional<TypeRef> writtenType(Slot slot) {
        if (slot.equals(Slot.ROOT)) {
            return Optional.of(written.root());
        }
        return written.declarations().entrySet().stream()
                .filter(entry -> TypeRef.nameOf(entry.getKey()).equals(slot.type()))
                .flatMap(entry -> entry.getValue() instanceof Declaration.Fields record
                        ? record.field(slot.name()).stream()
                        : Stream.empty())
                .map(Declaration.Field::type)
                .findFirst();
    }

    /// How many differences can make the reader throw.
    int failures() {
        return narrowed.size()
                + vanished.size()
                + (int) gained.stream()
                        .filter(each -> !hasDefault(each.field()))
                        .count();
    }

    /// Whether the reader is meant for values of this type at all.
    boolean acceptsRoot() {
        return narrowed.stream().noneMatch(each -> each.slot().equals(Slot.ROOT))
                && vanished.stream()
                        .noneMatch(each ->
                                each.slot().equals(Slot.ROOT) && each.owner().isEmpty());
    }

    /// How a value of the written type can differ from all of the read type.
    List<Evidence> distinctions() {
        List<Evidence> evidence = new ArrayList<>();
        records.stream()
                .filter(record -> !record.written().equals(record.read()))
                .forEach(record -> evidence.add(new Evidence.Closer(record.type(), record.written(), record.read())));
        vanished.forEach(gone -> evidence.add(gone.evidence()));
        widened.stream()
                .filter(field -> field.slot().equals(Slot.ROOT))
                .forEach(field -> field.distinction().ifPresent(evidence::add));
        return evidence;
    }

    static boolean hasDefault(Declaration.Field field) {
        return field.literal().isPresent()
                || field.type() instanceof TypeRef.Container
                || (field.type() instanceof TypeRef.Scalar(String name) && PRIMITIVES.contains(name));
    }

    /// Whether a gained field could read the values of a lost one.
    boolean couldRead(Unpaired successor, Unpaired former) {
        return new Fit(
                        new Schema(former.field().type(), written.declarations()),
                        new Schema(successor.field().type(), read.declarations()))
                .acceptsRoot();
    }

    private void walk(Retyped field, TypeRef from, TypeRef to) {
        if (from.equals(TypeRef.Scalar.ANY) || to.equals(TypeRef.Scalar.ANY)) {
            return;
        }
        if (to.isNullable() && from.optional().isEmpty()) {
            // A value has the same bytes in a nullable field.
            walk(field, from, to.optional().orElseThrow());
        } else if (from.optional().isPresent() != to.optional().isPresent() || from.isNullable() != to.isNullable()) {
            (to.optional().isPresent() ? widened : narrowed).add(field);
            walk(field, from.optional().orElse(from), to.optional().orElse(to));
        } else if (from instanceof TypeRef.Container a
                && to instanceof TypeRef.Container b
                && a.name().equals(b.name())) {
            for (int i = 0; i < a.arguments().size(); i++) {
                walk(field, a.arguments().get(i), b.arguments().get(i));
            }
        } else if (from instanceof TypeRef.Named a && to instanceof TypeRef.Named b) {
            a.cases().forEach(key -> walkCase(field, key, b.cases()));
        } else if (!from.equals(to)) {
            (widens(from, to) ? widened : narrowed).add(field);
        }
    }

    private static boolean widens(TypeRef from, TypeRef to) {
        return from instanceof TypeRef.Scalar(String narrow)
                && to instanceof TypeRef.Scalar(String wide)
                && WIDENINGS.stream()
                        .anyMatch(types -> types.contains(narrow) && types.indexOf(narrow) < types.indexOf(wide));
    }

    private void walkCase(Retyped field, String key, List<String> cases) {
        String name = TypeRef.nameOf(key);
        Declaration from = written.declaration(key);
        Optional<String> match = cases.contains(key)
                ? Optional.of(key)
                : cases.stream()
                        .filter(other -> TypeRef.nameOf(other).equals(name))
                        .findFirst();
        if (match.isEmpty() && !(from instanceof Declaration.Opaque)) {
            vanished.add(new Vanished(field.slot(), Optional.empty(), name, successors(from, cases)));
        } else if (match.isEmpty() || read.declaration(match.get()).getClass() != from.getClass()) {
            narrowed.add(field);
        } else if (visited.add(List.of(key, match.get()))) {
            Declaration to = read.declaration(match.get());
            if (from instanceof Declaration.Fields a && to instanceof Declaration.Fields b) {
                // The evidence needs the stored names.
                walkFields(name, a, a.isId() && b.isId() ? byPosition(b, a) : b);
            } else if (from instanceof Declaration.Constants a && to instanceof Declaration.Constants b) {
                List<String> successors = without(b.names(), a.names());
                without(a.names(), b.names())
                        .forEach(constant ->
                                vanished.add(new Vanished(field.slot(), Optional.of(name), constant, successors)));
            }
        }
    }

    /// The new types with the same members, or else those of the same sort.
    private List<String> successors(Declaration former, List<String> cases) {
        List<String> added = cases.stream()
                .filter(key -> !written.declarations().containsKey(key)
                        && read.declaration(key).getClass() == former.getClass())
                .toList();
        List<String> equal = added.stream()
                .filter(key -> read.declaration(key).equals(former))
                .toList();
        return equal.isEmpty() ? added : equal;
    }

    /// Gives the components of an id the names of another, if they were only renamed.
    private static Declaration.Fields byPosition(Declaration.Fields from, Declaration.Fields to) {
        if (!isOnlyRenamed(from.names(), to.names())) {
            return from;
        }
        List<Declaration.Field> renamed = IntStream.range(0, to.fields().size())
                .mapToObj(i -> new Declaration.Field(
                        to.names().get(i),
                        from.fields().get(i).type(),
                        from.fields().get(i).literal()))
                .toList();
        return new Declaration.Fields(renamed, from.removed(), true);
    }

    /// Whether no name was added, removed or moved to another position.
    static boolean isOnlyRenamed(List<String> from, List<String> to) {
        return from.size() == to.size()
                && from.stream().allMatch(name -> !to.contains(name) || to.indexOf(name) == from.indexOf(name));
    }

    private void walkFields(String type, Declaration.Fields from, Declaration.Fields to) {
        records.add(new Records(type, from, to));
        for (Declaration.Field field : from.fields()) {
            var slot = new Slot(type, field.name());
            Optional<TypeRef> other = to.field(field.name()).map(Declaration.Field::type);
            if (other.isPresent()) {
                walk(new Retyped(slot, field.type(), other.get()), field.type(), other.get());
            } else if (to.removed().contains(field.name())) {
                removed.add(new Unpaired(slot, field));
            } else {
                lost.add(new Unpaired(slot, field));
            }
        }
        to.fields().stream()
                .filter(field -> from.field(field.name()).isEmpty())
                .forEach(field -> gained.add(new Unpaired(new Slot(type, field.name()), field)));
    }

    static List<String> without(List<String> names, Collection<String> others) {
        Set<String> excluded = new HashSet<>(others);
        return names.stream().filter(name -> !excluded.contains(name)).toList();
    }
}
