package dev.pando.compat.api;

import static japicmp.model.JApiCompatibilityChangeType.CLASS_NOW_NOT_EXTENDABLE;
import static japicmp.model.JApiCompatibilityChangeType.METHOD_ABSTRACT_ADDED_IN_IMPLEMENTED_INTERFACE;
import static japicmp.model.JApiCompatibilityChangeType.METHOD_ABSTRACT_ADDED_IN_SUPERCLASS;
import static japicmp.model.JApiCompatibilityChangeType.METHOD_ABSTRACT_ADDED_TO_CLASS;
import static japicmp.model.JApiCompatibilityChangeType.METHOD_ABSTRACT_NOW_DEFAULT;
import static japicmp.model.JApiCompatibilityChangeType.METHOD_ADDED_TO_INTERFACE;
import static japicmp.model.JApiCompatibilityChangeType.METHOD_NOW_ABSTRACT;
import static japicmp.model.JApiCompatibilityChangeType.METHOD_NOW_FINAL;
import static java.util.stream.Collectors.joining;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiChangeStatus;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiCompatibilityChange;
import japicmp.model.JApiCompatibilityChangeType;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Finds the changes that keep a program from compiling or linking: japicmp's, and those of [ShapeRules], which japicmp
/// does not know.
final class Compatibility {

    private static final Set<JApiCompatibilityChangeType> NEW_DUTIES = EnumSet.of(
            METHOD_ADDED_TO_INTERFACE,
            METHOD_ABSTRACT_ADDED_TO_CLASS,
            METHOD_ABSTRACT_ADDED_IN_SUPERCLASS,
            METHOD_ABSTRACT_ADDED_IN_IMPLEMENTED_INTERFACE,
            METHOD_NOW_ABSTRACT);

    private final Map<String, ApiType> former;
    private final List<String> breaks = new ArrayList<>();

    private Compatibility(Map<String, ApiType> former) {
        this.former = former;
    }

    /// One line for each break, which names the member and says what to do instead.
    ///
    /// @param growing the names of types that may gain components or cases, see [Growing]
    static List<String> breaks(Map<String, ApiType> former, Map<String, ApiType> today, Set<String> growing) {
        Compatibility compatibility = new Compatibility(former);
        JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
        // Libraries that a module needs only for some of its types.
        options.getIgnoreMissingClasses().setIgnoreAllMissingClasses(true);
        new JarArchiveComparator(options)
                .compare(archive(former, "former"), archive(today, "today"))
                .forEach(compatibility::addType);
        new TreeMap<>(former).forEach((name, type) -> {
            if (today.containsKey(name)) {
                compatibility.breaks.addAll(ShapeRules.breaks(type, today.get(name), growing.contains(name)));
            }
        });
        return compatibility.breaks;
    }

    private static JApiCmpArchive archive(Map<String, ApiType> types, String version) {
        return new JApiCmpArchive(Stubs.jar(types.values()), version, version + ".jar");
    }

    private void addType(JApiClass type) {
        String name = type.getFullyQualifiedName();
        ApiType before = former.get(name);
        if (before == null) {
            return;
        }
        if (type.getChangeStatus() == JApiChangeStatus.REMOVED) {
            breaks.add(name + ": class removed. " + instead(JApiCompatibilityChangeType.CLASS_REMOVED));
            return;
        }
        add(before, name, Stream.concat(Stream.of(type, type.getSuperclass()), type.getInterfaces().stream()));
        type.getFields().forEach(field -> add(before, name + "." + field.getName(), Stream.of(field)));
        type.getConstructors().forEach(constructor -> add(before, signature(name, constructor), parts(constructor)));
        type.getMethods()
                .forEach(method -> add(
                        before,
                        signature(name + "." + method.getName(), method),
                        Stream.concat(parts(method), Stream.of(method.getReturnType()))));
    }

    private static Stream<JApiCompatibility> parts(JApiBehavior method) {
        return Stream.concat(Stream.of(method), method.getParameters().stream());
    }

    private static String signature(String name, JApiBehavior method) {
        return method.getParameters().stream()
                .map(parameter -> parameter.getType())
                .collect(joining(", ", name + "(", ")"));
    }

    private void add(ApiType before, String member, Stream<? extends JApiCompatibility> parts) {
        parts.flatMap(part -> part.getCompatibilityChanges().stream())
                .filter(change -> matters(before, change))
                .map(JApiCompatibilityChange::getType)
                .distinct()
                .forEach(type -> breaks.add(
                        member + ": " + type.name().toLowerCase(Locale.ROOT).replace('_', ' ') + ". " + instead(type)));
    }

    private boolean matters(ApiType before, JApiCompatibilityChange change) {
        JApiCompatibilityChangeType type = change.getType();
        return !(change.isBinaryCompatible() && change.isSourceCompatible())
                // As harmless as a new default method.
                && type != METHOD_ABSTRACT_NOW_DEFAULT
                && (isExtendable(before) || !isForSubtypes(type));
    }

    /// Whether only programs that extend or implement the type notice the change.
    private static boolean isForSubtypes(JApiCompatibilityChangeType type) {
        return NEW_DUTIES.contains(type) || type == CLASS_NOW_NOT_EXTENDABLE || type == METHOD_NOW_FINAL;
    }

    /// Whether programs can have subtypes of it, directly or through a permitted subtype.
    private boolean isExtendable(ApiType type) {
        if (type.isSealed()) {
            return type.named("permits").stream()
                    .anyMatch(name -> former.containsKey(name) && isExtendable(former.get(name)));
        }
        boolean hasConstructor =
                type.members().keySet().stream().anyMatch(member -> member.startsWith("method <init> "));
        return type.is("interface") || (hasConstructor && !type.is("final"));
    }

    private static String instead(JApiCompatibilityChangeType type) {
        return NEW_DUTIES.contains(type)
                ? "Programs implement this type: give the method a body."
                : "Keep it as it was, mark it @Deprecated if it has a successor, and add the successor beside it.";
    }
}
