package dev.pando.compat.api;

import java.io.IOException;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReader;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Finds new types whose simple name is taken. With both packages imported by wildcard the name becomes ambiguous,
/// and a compact source file imports all of `java.base`.
///
/// The import of a package brings no nested types, so any number of them may be called `Builder`. A nested type counts
/// only if programs can extend its enclosing type: they inherit it, and it hides the top-level type of that name.
final class NameClashes {

    private static final Module JAVA_BASE = Object.class.getModule();

    private NameClashes() {}

    /// @param released the names of the released types, which stay even if they clash
    /// @param today the types of all modules, by name
    static List<String> find(Set<String> released, Map<String, ApiType> today) throws IOException {
        List<String> topLevel = Stream.concat(today.keySet().stream(), classesOfJavaBase().stream())
                .filter(name -> !name.contains("$"))
                .toList();
        List<String> clashes = new ArrayList<>();
        for (String name : today.keySet()) {
            if (!released.contains(name) && entersScopeOfPrograms(name, today)) {
                String suffix = "." + name.replaceFirst(".*[.$]", "");
                topLevel.stream()
                        .filter(other -> other.endsWith(suffix) && !other.equals(name))
                        .filter(other -> today.containsKey(other) || isApiOfJavaBase(other))
                        .forEach(other -> clashes.add(name + " has the simple name of " + other));
            }
        }
        return clashes;
    }

    private static boolean entersScopeOfPrograms(String name, Map<String, ApiType> types) {
        ApiType outer = name.contains("$") ? types.get(name.substring(0, name.lastIndexOf('$'))) : null;
        return outer == null || !(outer.is("final") || outer.isSealed());
    }

    private static List<String> classesOfJavaBase() throws IOException {
        try (ModuleReader reader = ModuleFinder.ofSystem()
                        .find(JAVA_BASE.getName())
                        .orElseThrow()
                        .open();
                Stream<String> files = reader.list()) {
            return files.filter(file -> file.endsWith(".class"))
                    .map(file -> file.substring(0, file.lastIndexOf('.')).replace('/', '.'))
                    .toList();
        }
    }

    private static boolean isApiOfJavaBase(String name) {
        Class<?> type = Class.forName(JAVA_BASE, name);
        return type != null && Modifier.isPublic(type.getModifiers()) && JAVA_BASE.isExported(type.getPackageName());
    }
}
