package dev.pando.core;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Live objects of a node that are not serializable, such as a database pool. Processes get them through
/// [Self#resource].
///
/// The node does not close them.
public final class Resources {

    private final List<Object> objects;

    private final List<Function<Class<?>, Optional<?>>> lookups;

    private Resources(List<Object> objects, List<Function<Class<?>, Optional<?>>> lookups) {
        this.objects = objects;
        this.lookups = lookups;
    }

    public static Resources of(Object... objects) {
        return new Resources(List.of(objects), List.of());
    }

    /// Resources that are looked up at each use, in a dependency injection container for instance. An object that
    /// was given directly takes precedence. Peers do not learn of them, see [#types].
    ///
    /// @param lookup finds the object of a type, and is thread-safe
    public static Resources from(Function<Class<?>, Optional<?>> lookup) {
        return new Resources(List.of(), List.of(lookup));
    }

    public static Resources none() {
        return of();
    }

    /// These resources and one more.
    public Resources and(Object object) {
        return with(of(object));
    }

    Resources with(Resources more) {
        return new Resources(
                Stream.concat(objects.stream(), more.objects.stream()).toList(),
                Stream.concat(lookups.stream(), more.lookups.stream()).toList());
    }

    private List<?> find(Class<?> type) {
        List<Object> given = objects.stream().filter(type::isInstance).toList();
        return given.isEmpty()
                ? lookups.stream()
                        .flatMap(lookup -> lookup.apply(type).stream())
                        .toList()
                : given;
    }

    /// Whether there is an object of the type.
    public boolean has(Class<?> type) {
        return !find(type).isEmpty();
    }

    /// The one object of the type.
    ///
    /// @throws IllegalStateException when there is none, or more than one
    public <T> T get(Class<T> type) {
        List<?> found = find(type);
        if (found.isEmpty() && !lookups.isEmpty()) {
            throw new IllegalStateException("no resource " + type.getName()
                    + " on this node or in its container; define a bean of this type, in a test too");
        }
        if (found.size() != 1) {
            throw new IllegalStateException(
                    (found.isEmpty() ? "no resource " : "more than one resource ") + type.getName()
                            + " on this node; pass exactly one to Node.start with Resources.of(…), or to"
                            + " Pando.builder(…).resource(…), or to an EntityTester's withResource(…). Add one that"
                            + " needs the running node with node.addResources(…)");
        }
        return type.cast(found.getFirst());
    }

    /// The sorted names of all types of the objects that were given directly, except `Object`. The node sends them
    /// to its peers, so they know which behaviours can run here.
    public List<String> types() {
        Set<String> names = new TreeSet<>();
        objects.forEach(object -> addTypes(object.getClass(), names));
        return List.copyOf(names);
    }

    private static void addTypes(@Nullable Class<?> type, Set<String> names) {
        if (type == null || type == Object.class) {
            return;
        }
        names.add(type.getName());
        addTypes(type.getSuperclass(), names);
        for (Class<?> parent : type.getInterfaces()) {
            addTypes(parent, names);
        }
    }
}
