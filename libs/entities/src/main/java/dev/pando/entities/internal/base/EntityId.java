package dev.pando.entities.internal.base;

import dev.pando.core.internal.manifest.Section;
import dev.pando.core.wire.WireName;
import java.lang.invoke.MethodType;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Converts between an entity's record and its stored id: the texts of its components, joined by `/`.
///
/// This is a stored format. It has no field names and no widths, so a component may be renamed, change between `int`
/// and `long`, or be wrapped in a record.
public final class EntityId {

    /// A component that is either a value with a parser, or a record.
    ///
    /// @param constants the stored names of an enum's constants, by ordinal
    private record Part(
            Method accessor,
            List<String> constants,
            @Nullable Function<String, Object> parser,
            @Nullable EntityId nested) {}

    private final Constructor<?> constructor;
    private final List<Part> parts = new ArrayList<>();

    /// @throws IllegalArgumentException if a component cannot be part of an id
    public EntityId(Class<?> record) {
        this(record, List.of());
    }

    private EntityId(Class<?> record, List<Class<?>> outer) {
        List<Class<?>> path = new ArrayList<>(outer);
        path.add(record);
        RecordComponent[] components = record.getRecordComponents();
        for (RecordComponent component : components) {
            Class<?> type = component.getType();
            boolean isNested = type.isRecord() && !path.contains(type);
            List<String> constants = type.isEnum() ? storedNames(type) : List.of();
            Function<String, Object> parser = parser(type, constants);
            if (parser == null && !isNested) {
                throw new IllegalArgumentException(path.getFirst().getName() + ": the component '" + component.getName()
                        + "' of type " + type.getName() + " cannot be part of an id. Use String, int, long, boolean,"
                        + " UUID, LocalDate, YearMonth, an enum or a record of these. Keep other data in the state,"
                        + " and get services from Self.resource");
            }
            Method accessor = component.getAccessor();
            accessor.setAccessible(true);
            parts.add(new Part(accessor, constants, parser, isNested ? new EntityId(type, path) : null));
        }
        try {
            constructor = record.getDeclaredConstructor(
                    Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(record + " has no canonical constructor", e);
        }
        constructor.setAccessible(true);
    }

    private static List<String> storedNames(Class<?> type) {
        List<String> names = new ArrayList<>();
        for (Object constant : type.getEnumConstants()) {
            String name = ((Enum<?>) constant).name();
            WireName given = ((AnnotatedElement) reflect(() -> type.getField(name))).getAnnotation(WireName.class);
            names.add(given == null ? name : given.value());
        }
        if (names.stream().distinct().count() < names.size()) {
            throw new IllegalArgumentException(type.getName() + " would store two constants under one name: " + names
                    + ". Give one of them another @WireName");
        }
        return names;
    }

    /// The values of the id, in their order.
    public List<Section.IdComponent> components() {
        List<Section.IdComponent> components = new ArrayList<>();
        for (Part part : parts) {
            String name = part.accessor().getName();
            Class<?> type = MethodType.methodType(part.accessor().getReturnType())
                    .unwrap()
                    .returnType();
            if (part.nested() == null) {
                components.add(new Section.IdComponent(
                        name,
                        type.isEnum() ? "enum" : type.getSimpleName(),
                        part.constants().stream().sorted().toList()));
            } else {
                part.nested()
                        .components()
                        .forEach(inner -> components.add(
                                new Section.IdComponent(name + "." + inner.name(), inner.type(), inner.constants())));
            }
        }
        return components;
    }

    /// The record of the id, and those within it.
    public List<Class<?>> records() {
        List<Class<?>> records = new ArrayList<>(List.of(constructor.getDeclaringClass()));
        for (Part part : parts) {
            if (part.nested() != null) {
                records.addAll(part.nested().records());
            }
        }
        return records;
    }

    private static @Nullable Function<String, Object> parser(Class<?> type, List<String> constants) {
        if (type.isEnum()) {
            return name -> {
                if (!constants.contains(name)) {
                    throw new IllegalArgumentException(type.getName() + " has no constant " + name);
                }
                return type.getEnumConstants()[constants.indexOf(name)];
            };
        }
        return switch (type.getName()) {
            case "java.lang.String" -> text -> text;
            case "int", "java.lang.Integer" -> Integer::valueOf;
            case "long", "java.lang.Long" -> Long::valueOf;
            case "boolean", "java.lang.Boolean" -> Boolean::valueOf;
            case "java.util.UUID" -> UUID::fromString;
            case "java.time.LocalDate" -> LocalDate::parse;
            case "java.time.YearMonth" -> YearMonth::parse;
            default -> null;
        };
    }

    /// Returns the id under which the record is stored.
    ///
    /// @throws IllegalArgumentException if a component is null, or the id is too long
    public String write(Object record) {
        List<String> texts = new ArrayList<>(parts.size());
        write(record, texts);
        return StoredText.bounded("the id", texts.size() == 1 ? texts.getFirst() : String.join("/", texts));
    }

    private void write(Object record, List<String> texts) {
        for (Part part : parts) {
            Object value = reflect(() -> part.accessor().invoke(record));
            if (value == null) {
                throw new IllegalArgumentException(
                        "the component '" + part.accessor().getName() + "' of the id is null. Give it a value");
            } else if (part.nested() != null) {
                part.nested().write(value, texts);
            } else {
                @SuppressWarnings("EnumOrdinal") // only the name is stored
                String text =
                        value instanceof Enum<?> constant ? part.constants().get(constant.ordinal()) : value.toString();
                texts.add(StoredText.escape(text));
            }
        }
    }

    /// Returns the record whose id this is.
    ///
    /// @throws IllegalArgumentException if the record's components have changed since the id was stored
    public Object read(String id) {
        try {
            Object record = read(Arrays.asList(id.split("/", -1)).iterator());
            if (write(record).equals(id)) {
                return record;
            }
        } catch (RuntimeException e) {
            throw unfit(id, e);
        }
        throw unfit(id, null);
    }

    /// Empty where [#read(String)] throws.
    public Optional<Object> tryRead(String id) {
        try {
            return Optional.of(read(id));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private Object read(Iterator<String> texts) {
        Object[] values = new Object[parts.size()];
        for (int i = 0; i < values.length; i++) {
            Part part = parts.get(i);
            if (part.nested() != null) {
                values[i] = part.nested().read(texts);
            } else if (part.parser() != null) {
                values[i] = part.parser().apply(StoredText.unescape(texts.next()));
            }
        }
        return reflect(() -> constructor.newInstance(values));
    }

    private IllegalArgumentException unfit(String id, @Nullable Exception cause) {
        return new IllegalArgumentException(
                "the stored id '" + id + "' does not fit the components of " + constructor.getName()
                        + ". Restore its former components, and make another kind for the new id",
                cause);
    }

    private interface Reflective {
        Object run() throws ReflectiveOperationException;
    }

    private static Object reflect(Reflective code) {
        try {
            return code.run();
        } catch (InvocationTargetException e) {
            throw new IllegalArgumentException(String.valueOf(e.getCause()), e);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
