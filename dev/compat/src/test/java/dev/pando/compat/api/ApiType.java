package dev.pando.compat.api;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// What programs can see of a public type, as text.
///
/// An entry of `members` has a key that programs depend on, such as `method stop ()V`, and its properties, such as
/// `public final`. Supertypes, permitted subtypes and record components are entries, too.
record ApiType(String name, String properties, SortedMap<String, String> members) {

    private static final String SEPARATOR = " : ";
    private static final String INDENT = "  ";
    private static final Set<String> INHERITED = Set.of("field", "implements", "method");

    /// The type's name in the first line, then a line for each member.
    private Stream<String> lines() {
        return Stream.concat(
                Stream.of(line(name, properties)),
                members.entrySet().stream().map(member -> INDENT + line(member.getKey(), member.getValue())));
    }

    static List<String> lines(SortedMap<String, ApiType> types) {
        return types.values().stream().flatMap(ApiType::lines).toList();
    }

    static SortedMap<String, ApiType> parse(Collection<String> lines) {
        SortedMap<String, ApiType> types = new TreeMap<>();
        SortedMap<String, String> members = new TreeMap<>();
        for (String line : lines) {
            String[] parts = line.strip().split(SEPARATOR, 2);
            String properties = parts.length == 1 ? "" : parts[1];
            if (line.startsWith(INDENT)) {
                members.put(parts[0], properties);
            } else {
                members = new TreeMap<>();
                types.put(parts[0], new ApiType(parts[0], properties, members));
            }
        }
        return types;
    }

    /// The API that is promised once today's is released, too: today's types, and nothing of the former is lost.
    static SortedMap<String, ApiType> release(SortedMap<String, ApiType> former, SortedMap<String, ApiType> today) {
        SortedMap<String, ApiType> released = new TreeMap<>(today);
        former.forEach((name, type) -> released.merge(name, type, (now, before) -> before.released(now)));
        return released;
    }

    /// This type as it is today. What it has since inherited stays listed.
    private ApiType released(ApiType today) {
        SortedMap<String, String> all = new TreeMap<>(members);
        all.keySet().removeIf(key -> !INHERITED.contains(words(key).getFirst()));
        all.putAll(today.members);
        return new ApiType(name, today.properties, all);
    }

    /// The names after a word such as `implements`.
    List<String> named(String word) {
        String prefix = word + " ";
        return members.keySet().stream()
                .filter(key -> key.startsWith(prefix))
                .map(key -> key.substring(prefix.length()))
                .toList();
    }

    /// The components of a record in their order; empty for other types.
    List<String> components() {
        String components = members.getOrDefault("record", "");
        return components.isEmpty() ? List.of() : words(components);
    }

    /// Whether a word such as `final` is among its properties.
    boolean is(String word) {
        return words(properties).contains(word);
    }

    boolean isRecord() {
        return members.containsKey("record");
    }

    boolean isSealed() {
        return !named("permits").isEmpty();
    }

    /// What a `switch` over this type can name: permitted subtypes and constants of an enum.
    List<String> cases() {
        List<String> cases = new ArrayList<>(named("permits"));
        members.forEach((key, properties) -> {
            if (key.startsWith("field ") && words(properties).contains("enum")) {
                cases.add(words(key).get(1));
            }
        });
        return cases;
    }

    static List<String> words(String text) {
        return List.of(text.split(" ", -1));
    }

    private static String line(String key, String properties) {
        return Stream.of(key, properties).filter(part -> !part.isEmpty()).collect(joining(SEPARATOR));
    }
}
