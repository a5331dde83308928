package dev.pando.compat.api;

import java.lang.classfile.ClassSignature;
import java.lang.classfile.Signature;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What programs depend on when they take a value apart: the components of a record, the cases of a sealed type or an
/// enum. Besides, the type arguments of supertypes, and constants, which the compiler copies into programs.
final class ShapeRules {

    private ShapeRules() {}

    static List<String> breaks(ApiType former, ApiType today, boolean growing) {
        List<String> breaks = new ArrayList<>();
        addComponents(former, today, growing, breaks);
        addCases(former, today, growing, breaks);
        if (!former.isSealed() && today.isSealed() && !former.is("final")) {
            breaks.add(former.name() + ": now sealed. Programs may have subtypes of it: leave it open.");
        }
        supertypes(former)
                .filter(supertype -> supertypes(today).noneMatch(supertype::equals))
                .forEach(supertype -> breaks.add(former.name() + ": no longer a " + supertype
                        + ". Keep the type arguments, and add a new type for others."));
        former.members().forEach((member, properties) -> {
            Optional<String> value = value(properties);
            if (value.isPresent() && !value.equals(value(today.members().getOrDefault(member, "")))) {
                breaks.add(former.name() + "." + ApiType.words(member).get(1) + ": no longer " + value.get()
                        + ". Compiled programs keep the former value: add a constant beside it.");
            }
        });
        return breaks;
    }

    private static void addComponents(ApiType former, ApiType today, boolean growing, List<String> breaks) {
        if (!former.isRecord() || !today.isRecord()) {
            return;
        }
        List<String> before = former.components();
        List<String> now = today.components();
        if (growing) {
            List<String> kept = now.stream().filter(before::contains).toList();
            if (!kept.equals(before)) {
                breaks.add(former.name() + ": components " + before + " are now " + now
                        + ". Keep the former ones in their order.");
            }
        } else if (!now.equals(before)) {
            breaks.add(former.name() + ": components " + before + " are now " + now
                    + ". Programs take this record apart: put new data into a new type, or, if it is configuration,"
                    + " list it in Growing and keep its former constructor.");
        }
    }

    private static void addCases(ApiType former, ApiType today, boolean growing, List<String> breaks) {
        List<String> before = former.cases();
        if (before.isEmpty() || growing || before.contains(ApiReader.HIDDEN)) {
            return;
        }
        today.cases().stream()
                .filter(name -> !before.contains(name))
                .forEach(name -> breaks.add(former.name() + ": new case " + name
                        + ". Programs switch over this type: add a new type instead, or, if only the library switches"
                        + " over it, list it in Growing."));
    }

    private static Stream<String> supertypes(ApiType type) {
        return Stream.ofNullable(type.members().get("signature"))
                .map(ClassSignature::parseFrom)
                .flatMap(signature -> Stream.concat(
                        Stream.of(signature.superclassSignature()), signature.superinterfaceSignatures().stream()))
                .map(Signature::signatureString);
    }

    private static Optional<String> value(String properties) {
        return ApiType.words(properties).stream()
                .filter(property -> property.startsWith("value="))
                .map(property -> property.substring("value=".length()))
                .findFirst();
    }
}
