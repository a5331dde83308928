package dev.pando.entities.internal.base;

import dev.pando.Ask;
import dev.pando.Entity;
import dev.pando.InMemoryEntity;
import dev.pando.core.Protocols;
import dev.pando.core.wire.StateFormat;
import dev.pando.core.wire.TypeArguments;
import dev.pando.core.wire.WireName;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One class of entity on one node.
public final class Kind {

    public final Class<?> type;
    public final String name;
    public final boolean inMemory;
    public final boolean regional;
    public final EntityId id;

    /// How many entities of this kind are in this node's memory.
    public final LongAdder active = new LongAdder();

    /// How many this node has started.
    public final LongAdder activations = new LongAdder();

    private final Class<?> requests;
    private final boolean hasGenericRequests;
    private final StateFormat<Object> format;
    private volatile @Nullable Prototype prototype;

    private record NoId() {}

    /// A kind of the runtime's own, which has rows and inboxes but no handler.
    Kind(String name) {
        this.type = NoId.class;
        this.name = name;
        this.inMemory = false;
        this.regional = false;
        this.id = new EntityId(type);
        this.requests = Void.class;
        this.hasGenericRequests = false;
        this.format = new StateFormat<>(type, Entity.class, 1);
    }

    /// @throws IllegalArgumentException if the class cannot be an entity
    Kind(Class<?> type, boolean regional) {
        if (!type.isRecord()) {
            throw new IllegalArgumentException(type.getName() + " is an entity, so its components are its id. Declare"
                    + " it as a record (with @JvmRecord in Kotlin), such as record Cart(String id)");
        }
        this.type = type;
        this.name = nameOf(type);
        this.inMemory = InMemoryEntity.class.isAssignableFrom(type);
        this.regional = regional;
        this.id = new EntityId(type);
        this.requests = TypeArguments.classOf(type, Entity.class, 0)
                .orElseThrow(() -> new IllegalArgumentException(
                        type.getName() + " does not name the type of its requests. Implement Entity<Request, State>"));
        this.hasGenericRequests =
                requests.getTypeParameters().length > 0 && (requests.isRecord() || requests.isSealed());
        this.format = new StateFormat<>(type, Entity.class, 1);
    }

    /// A `@WireName` may be a former class name, of which only the simple name counts.
    private static String nameOf(Class<?> type) {
        WireName given = type.getAnnotation(WireName.class);
        String name = given == null ? type.getSimpleName() : given.value();
        int start = Math.max(name.lastIndexOf('.'), name.lastIndexOf('$')) + 1;
        return StoredText.bounded("the name of " + type.getName(), StoredText.escape(name.substring(start)));
    }

    /// The types that must be serializable: the requests, the state, and the jobs and actions declared in the entity.
    public List<Class<?>> protocols() {
        List<Class<?>> types = new ArrayList<>();
        if (requests.isRecord() || requests.isEnum() || requests.isSealed()) {
            types.add(requests);
        }
        if (!inMemory) {
            types.addAll(TypeArguments.classesOf(type, Entity.class, 1));
        }
        addNested(type, types);
        return types;
    }

    /// The types of the state. Those of an in-memory entity need to be serializable only once a caller reads it.
    public Protocols stateProtocols() {
        return new Protocols(withTypeArguments(TypeArguments.classesOf(type, Entity.class, 1)), List.of());
    }

    /// Adds the entity if one of the types is generic, because the codec finds the arguments in its declaration.
    List<Class<?>> withTypeArguments(List<Class<?>> types) {
        return types.stream().anyMatch(each -> each.getTypeParameters().length > 0)
                ? Stream.<Class<?>>concat(types.stream(), Stream.of(type)).toList()
                : types;
    }

    private void addNested(Class<?> outer, List<Class<?>> types) {
        Class<?>[] members = outer.getDeclaredClasses();
        Arrays.sort(members, Comparator.comparing(Class::getName));
        for (Class<?> nested : members) {
            boolean isRequest = Ask.class.isAssignableFrom(nested)
                    || (requests != Object.class && requests.isAssignableFrom(nested));
            if (nested.isRecord() && (isRequest || JobClasses.isJobOrAction(nested))) {
                types.add(nested);
            }
            addNested(nested, types);
        }
    }

    public Prototype prototype() {
        Prototype known = prototype;
        if (known == null) {
            known = Prototype.of(type);
            prototype = known;
        }
        return known;
    }

    /// Whether only the entity's declaration says what its requests hold, as for `Command<Item>`.
    public boolean hasGenericRequests() {
        return hasGenericRequests;
    }

    public boolean handlesClass(Class<?> request) {
        return requests.isAssignableFrom(request);
    }

    public boolean handles(Object request) {
        return requests.isInstance(request);
    }

    /// Why the handler does not take an [Ask] that names this entity; empty if it does.
    Optional<String> whyNotHandled(Class<?> request) {
        return handlesClass(request)
                ? Optional.empty()
                : Optional.of(request.getName() + " is not a request of " + type.getName() + ". Let it implement "
                        + requests.getName());
    }

    /// Checks a request before it is sent or handled.
    ///
    /// @throws IllegalArgumentException unless the entity's handler takes the request
    public void requireHandles(Object request) {
        if (!handles(request)) {
            throw new IllegalArgumentException(whyNotHandled(request.getClass()).orElseThrow());
        }
    }

    public StateFormat<Object> newFormat() {
        return format.forAnotherState();
    }
}
