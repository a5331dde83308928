package dev.pando.core.wire;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Passes the unknown fields of a state's records on to the records of the next state.
///
/// **Problem.** A handler builds the next state from the fields that it knows, and does not say which new record
/// replaces which old one.
///
/// **Approach.** Each new record inherits from its *origin* in the former state. That is the identical object,
/// wherever it was. If there is none, it is the record of the same class in the same place: the same field,
/// optional or map key, an equal element of a set, or the same index of a list if the element is equal or has the
/// same, unique first field. A list that drops records at one end, and gains records with other first fields at the
/// other, is a sliding window, and has deleted them.
///
/// **Invariant.** Unknown fields are dropped only when the handler deletes their record. If a record is gone and a
/// new one may be its changed copy, the two cases look the same, and the change is refused.
final class Lineage {

    private final Map<Part.Identity, List<Part>> before;
    private final Map<Part.Identity, List<Part>> after;
    /// The former records that have left a sliding window.
    private final Set<Part> slidOut = new LinkedHashSet<>();
    /// The classes and first fields of the new records that replace none.
    private final Set<List<Object>> addedKeys = new HashSet<>();

    private final Set<Part> continued = new LinkedHashSet<>();

    /// The classes of the new records that replace no record of the former state.
    private final Map<Class<?>, RecordShape> added = new LinkedHashMap<>();

    /// The new records that are in the place of a former record but have a different first field, by class and
    /// first field.
    private final Map<List<Object>, List<Part>> replacing = new LinkedHashMap<>();

    private Lineage(Part former, Part next) {
        before = group(former.records(), Part::identity);
        after = group(next.records(), Part::identity);
    }

    /// Gives the records of `next` their unknown fields, and leaves `former` as it is.
    ///
    /// @throws WireException if it is not clear which record should get them
    static void inherit(Part former, Part next) {
        Lineage lineage = new Lineage(former, next);
        lineage.match(next, former);
        // One that reappears elsewhere with its first field may have moved and changed.
        lineage.slidOut.stream()
                .filter(gone -> !lineage.addedKeys.contains(classAndFirstField(gone))
                        && !lineage.replacing.containsKey(classAndFirstField(gone)))
                .forEach(gone -> lineage.continued.addAll(gone.records()));
        for (Part record : former.records()) {
            if (!lineage.continued.contains(record)) {
                lineage.requireDeleted(record);
            }
        }
    }

    /// Refuses the change if a record that is gone may have been changed, not deleted. Its changed copy would lose
    /// its unknown fields, and might get those of the record that it displaced.
    private void requireDeleted(Part record) {
        List<Part> copies = replacing.getOrDefault(classAndFirstField(record), List.of());
        Set<String> fields = new LinkedHashSet<>();
        if (record.unknown != null && (!copies.isEmpty() || resemblesAdded(record))) {
            fields.addAll(record.significant());
        }
        copies.forEach(copy -> fields.addAll(copy.significant()));
        if (!fields.isEmpty()) {
            throw KeptFields.refusal(
                    fields,
                    "the change removes a " + record.value.getClass().getSimpleName()
                            + " and adds a record that may be its changed copy");
        }
    }

    /// @param place the part of the former state at the position of `next`
    private void match(Part next, @Nullable Part place) {
        if (next.shape != null) {
            matchRecord(next, next.shape, place);
        } else if (place == null || place.shape != null) {
            next.children.forEach(child -> match(child, null));
        } else if (next.value instanceof Map<?, ?> && place.value instanceof Map<?, ?>) {
            matchEntries(next.children, place.children);
        } else if (next.value instanceof List<?> && place.value instanceof List<?>) {
            matchList(next.children, place.children);
        } else if (next.value instanceof Set<?> && place.value instanceof Set<?>) {
            Map<Object, List<Part>> equal = group(place.children, part -> part.value);
            next.children.forEach(child -> match(child, first(equal.get(child.value))));
        } else {
            boolean optional = next.value instanceof Optional<?> && place.value instanceof Optional<?>;
            next.children.forEach(child -> match(child, optional ? first(place.children) : null));
        }
    }

    private void matchRecord(Part next, RecordShape shape, @Nullable Part place) {
        Part origin = origin(next, place);
        if (origin == null) {
            added.put(shape.type(), shape);
            addedKeys.add(classAndFirstField(next));
        } else {
            continued.add(origin);
            next.unknown = origin.unknown;
            next.decoded = origin.decoded && origin.identity().equals(next.identity());
            if (!next.firstField().equals(origin.firstField())) {
                replacing
                        .computeIfAbsent(classAndFirstField(next), _ -> new ArrayList<>())
                        .add(next);
            }
        }
        // Another case of a sealed type may have fields of the same names.
        Part source = origin == null ? place : origin;
        for (int i = 0; i < next.children.size(); i++) {
            String name = shape.components().get(i).wireName();
            int index = source == null || source.shape == null ? -1 : source.shape.index(name);
            match(next.children.get(i), source == null || index < 0 ? null : source.children.get(index));
        }
    }

    /// Finds the record of the former state from which `next` inherits its unknown fields. An object that the
    /// program uses in several places may be a constant, such as `Score.ZERO`. Each use then inherits from the
    /// record that was in its place.
    private @Nullable Part origin(Part next, @Nullable Part place) {
        if (place != null && place.identity().equals(next.identity())) {
            return place;
        }
        List<Part> same = before.getOrDefault(next.identity(), List.of());
        boolean moved = same.size() == 1
                && after.getOrDefault(next.identity(), List.of()).size() == 1;
        if (moved || (!same.isEmpty() && same.getFirst().decoded)) {
            return same.getFirst();
        }
        return place != null && next.isRecordLike(place) ? place : null;
    }

    private void matchEntries(List<Part> next, List<Part> former) {
        Map<Object, Integer> keys = new LinkedHashMap<>();
        for (int i = 0; i < former.size(); i += 2) {
            keys.put(former.get(i).value, i);
        }
        for (int i = 0; i < next.size(); i += 2) {
            Integer index = keys.get(next.get(i).value);
            match(next.get(i), index == null ? null : former.get(index));
            match(next.get(i + 1), index == null ? null : former.get(index + 1));
        }
    }

    private void matchList(List<Part> next, List<Part> former) {
        Map<Part.Identity, Deque<Part>> same = new LinkedHashMap<>();
        group(former, Part::identity).forEach((identity, parts) -> same.put(identity, new ArrayDeque<>(parts)));
        @Nullable Part[] places = new @Nullable Part[next.size()];
        for (int i = 0; i < places.length; i++) {
            Deque<Part> left = same.get(next.get(i).identity());
            places[i] = left == null ? null : left.poll();
        }
        Set<Part> taken = new LinkedHashSet<>();
        for (Part place : places) {
            if (place != null) {
                taken.add(place);
            }
        }
        Map<Optional<Object>, List<Part>> formerKeys = group(former, Part::firstField);
        Map<Optional<Object>, List<Part>> nextKeys = group(next, Part::firstField);
        for (int i = 0; i < places.length; i++) {
            Part element = next.get(i);
            if (places[i] == null && i < former.size() && !taken.contains(former.get(i))) {
                Part atIndex = former.get(i);
                Optional<Object> key = element.firstField();
                boolean sameKey = key.isPresent()
                        && List.of(atIndex).equals(formerKeys.get(key))
                        && List.of(element).equals(nextKeys.get(key));
                places[i] = sameKey || element.value.equals(atIndex.value) ? atIndex : null;
            }
            match(element, places[i]);
        }
        List<@Nullable Part> origins = Arrays.<@Nullable Part>asList(places);
        noteSlidOut(origins, former, nextKeys.keySet());
        noteSlidOut(origins.reversed(), former.reversed(), nextKeys.keySet());
    }

    /// Takes the head of a list for deleted if the next list begins with the rest.
    private void noteSlidOut(List<@Nullable Part> origins, List<Part> former, Set<Optional<Object>> nextKeys) {
        int dropped = origins.isEmpty() ? -1 : former.indexOf(origins.getFirst());
        int kept = former.size() - dropped;
        if (dropped > 0
                && kept < origins.size()
                && origins.subList(0, kept).equals(former.subList(dropped, former.size()))) {
            former.subList(0, dropped).stream()
                    .filter(gone -> !nextKeys.contains(gone.firstField()))
                    .forEach(slidOut::add);
        }
    }

    private boolean resemblesAdded(Part gone) {
        return added.containsKey(gone.value.getClass())
                || added.values().stream().anyMatch(other -> gone.shape != null && isNextCase(gone.shape, other));
    }

    /// Whether both are cases of one sealed type, and have a field in common.
    private static boolean isNextCase(RecordShape gone, RecordShape other) {
        return sharesSealedType(gone.type(), other.type())
                && gone.components().stream().anyMatch(component -> other.index(component.wireName()) >= 0);
    }

    private static boolean sharesSealedType(Class<?> one, Class<?> other) {
        return Arrays.stream(one.getInterfaces())
                .anyMatch(parent ->
                        parent.isSealed() && (parent.isAssignableFrom(other) || sharesSealedType(parent, other)));
    }

    private static List<Object> classAndFirstField(Part record) {
        return List.of(record.value.getClass(), record.firstField());
    }

    private static @Nullable Part first(@Nullable List<Part> parts) {
        return parts == null || parts.isEmpty() ? null : parts.getFirst();
    }

    static <K> Map<K, List<Part>> group(List<Part> parts, Function<Part, K> key) {
        Map<K, List<Part>> groups = new LinkedHashMap<>();
        parts.forEach(part ->
                groups.computeIfAbsent(key.apply(part), _ -> new ArrayList<>(1)).add(part));
        return groups;
    }
}
