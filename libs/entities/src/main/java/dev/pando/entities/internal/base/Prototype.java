package dev.pando.entities.internal.base;

import dev.pando.Entity;
import dev.pando.core.DurableServer;
import dev.pando.core.wire.StateMigration;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The migrations of a class of entities or servers. Instances declare them, so this asks one that it makes up.
public record Prototype(List<StateMigration<?>> stateMigrations, List<StateMigration<?>> messageMigrations) {

    private static final Logger log = LoggerFactory.getLogger(Prototype.class);
    private static final Prototype NONE = new Prototype(List.of(), List.of());

    public static Prototype of(Class<?> type) {
        if (Stream.of(type.getMethods()).noneMatch(Prototype::declaresMigrations)) {
            return NONE;
        }
        try {
            return switch (instance(type)) {
                case Entity<?, ?> entity ->
                    new Prototype(List.copyOf(entity.migrations()), List.copyOf(entity.messageMigrations()));
                case DurableServer<?, ?> server -> new Prototype(List.copyOf(server.migrations()), List.of());
                default -> NONE;
            };
        } catch (ReflectiveOperationException | RuntimeException e) {
            log.warn(
                    "the migrations of {} cannot be listed, so the start may refuse a change that they handle. Use"
                            + " the id and resources only inside their functions",
                    type.getName(),
                    e);
            return NONE;
        }
    }

    private static boolean declaresMigrations(Method method) {
        return List.of("migrations", "messageMigrations").contains(method.getName())
                && !List.of(Entity.class, DurableServer.class).contains(method.getDeclaringClass());
    }

    private static Object instance(Class<?> type) throws ReflectiveOperationException {
        try {
            return type.isRecord() ? construct(type) : allocate(type);
        } catch (InvocationTargetException _) {
            // The constructor validates the id, and no made-up one can pass every rule.
            return allocate(type);
        }
    }

    private static Object construct(Class<?> record) throws ReflectiveOperationException {
        Class<?>[] types = Stream.of(record.getRecordComponents())
                .map(RecordComponent::getType)
                .toArray(Class<?>[]::new);
        Constructor<?> canonical = record.getDeclaredConstructor(types);
        canonical.setAccessible(true);
        return canonical.newInstance(Stream.of(types)
                .map(type -> type == String.class ? "0" : Array.get(Array.newInstance(type, 1), 0))
                .toArray());
    }

    /// Makes an instance without its constructor, as serialization libraries do.
    private static Object allocate(Class<?> type) throws ReflectiveOperationException {
        Field unsafe = Class.forName("sun.misc.Unsafe").getDeclaredField("theUnsafe");
        unsafe.setAccessible(true);
        return unsafe.getType().getMethod("allocateInstance", Class.class).invoke(unsafe.get(null), type);
    }
}
