package dev.pando.compat.refactoring;

import static java.util.Objects.requireNonNull;

import dev.pando.Entity;
import dev.pando.Pando;
import dev.pando.compat.refactoring.Declaration.Role;
import dev.pando.core.Step;
import dev.pando.tools.Javac;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// One compiled build of the application, and the loader of its classes.
final class Build extends ClassLoader {

    private static final Javac JAVAC = Javac.onLibrariesOf(Entity.class, Step.class, Callbacks.class, Nullable.class);

    static final int SHARDS = 4;

    /// The [Handlers] make messages and jobs wait by failing them.
    private static final int ATTEMPTS = 10_000;

    private static final Duration JOB_BACK_OFF = Duration.ofSeconds(2);

    private final Schema schema;
    private final Map<String, byte[]> classFiles;
    private final Binding binding;
    private final Map<Integer, Class<?>> classes = new ConcurrentHashMap<>();
    private final Map<Address, Entity<?, ?>> entities = new ConcurrentHashMap<>();
    /// Null for a build that runs only workers.
    private final @Nullable Callbacks callbacks;

    Build(int number, Schema schema, Function<Build, Callbacks> callbacks) {
        this(number, schema, new Sources(schema)::file, callbacks);
    }

    Build(
            int number,
            Schema schema,
            Function<Declaration, String> files,
            Function<Build, ? extends @Nullable Callbacks> callbacks) {
        super("build " + number, Build.class.getClassLoader());
        this.schema = schema;
        this.classFiles = JAVAC.compileInMemory(schema.kinds().stream()
                .map(kind -> Javac.source(kind.name().simple(), files.apply(kind)))
                .toList());
        this.binding = new Binding(schema, this::classOf, this);
        this.callbacks = callbacks.apply(this);
    }

    Schema schema() {
        return schema;
    }

    Callbacks callbacks() {
        return requireNonNull(callbacks);
    }

    Binding binding() {
        return binding;
    }

    Pando.Builder builder() {
        return builder(schema.kinds());
    }

    /// For a program that lists only some of the kinds.
    Pando.Builder builder(List<Declaration> kinds) {
        Pando.Builder builder = Pando.builder(kinds.stream().map(this::classOf).toArray(Class<?>[]::new))
                .shards(SHARDS)
                .attempts(ATTEMPTS)
                .idempotencyRetention(Duration.ofDays(365))
                .retire(schema.retired().values().toArray(String[]::new));
        for (Declaration type : schema.declarations()) {
            if (type.role() == Role.JOB && kinds.equals(schema.kinds())) {
                builder = builder.job(classOf(type), options -> options.backOff(JOB_BACK_OFF, JOB_BACK_OFF));
            }
        }
        return builder;
    }

    Class<?> classOf(Declaration type) {
        return classes.computeIfAbsent(
                type.id(),
                _ -> load(schema.packageOf(type.kind()) + "."
                        + schema.sourceName(type).replace('.', '$')));
    }

    /// A class inside of an entity that the schema does not describe.
    Class<?> nested(int kind, String name) {
        return load(classOf(schema.get(kind)).getName() + "$" + name);
    }

    /// Empty for a [#nested] class.
    Optional<Declaration> declarationOf(Object value) {
        return schema.declarations().stream()
                .filter(type -> classOf(type).isInstance(value))
                .findFirst();
    }

    Entity<?, ?> entity(Address address) {
        return entities.computeIfAbsent(address, _ -> (Entity<?, ?>) binding.toObject(address.id(schema)));
    }

    /// @throws IllegalStateException if Pando has made up an id
    Address addressOf(Object entity) {
        return Address.all(schema).stream()
                .filter(address -> entity(address).equals(entity))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("nobody has addressed " + entity));
    }

    Class<?> load(String name) {
        return requireNonNull(Class.forName(getUnnamedModule(), name), name);
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        byte[] file = classFiles.get(name);
        if (file == null) {
            throw new ClassNotFoundException(name);
        }
        return defineClass(name, file, 0, file.length);
    }

    @Override
    public String toString() {
        return getName();
    }
}
