package dev.pando.core.wire;

import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.time.Clock;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.Calendar;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.stream.BaseStream;

/// Says what to write instead of a type that is not serializable.
final class Remedies {

    /// Fits both entry points, because the codec does not know which one the application uses.
    static final String WHERE_TO_LIST = "to the types of Pando.start(…) or Protocols.of(…)";

    static final String NULL =
            "null is not serializable; use Optional for a value that may be absent, or mark the record component"
                    + " @Nullable";

    private static final List<Class<?>> SERVICES = List.of(AutoCloseable.class, Executor.class, Clock.class);
    private static final List<String> SERVICE_SUFFIXES =
            List.of("Service", "Repository", "Client", "Template", "DataSource", "Logger");

    static String ofDuplicate(Class<?> type, String members, String name) {
        return type.getName() + " has two " + members + " with the name '" + name
                + "' on the wire; give one of them another @WireName";
    }

    private Remedies() {}

    /// For the declared type of a field, a reply or a listed type.
    static String ofDeclared(Class<?> type) {
        if (type == Object.class) {
            return "java.lang.Object could be anything; hold a Payload, or a sealed interface of records";
        }
        if (Generics.needsArguments(type)) {
            return type.getName() + " is a raw type; give it type arguments";
        }
        return type.getTypeName() + " is not serializable; " + remedy(type);
    }

    /// For an array of a generic type.
    static String ofGenericArray(Type type) {
        return type.getTypeName() + " is not serializable; use List";
    }

    static String ofTypeVariable(String name) {
        return "type variable " + name
                + " could be anything; use the record with fixed type arguments, write a record for each type, or hold"
                + " a Payload";
    }

    static String ofUnordered(Type sorted) {
        return sorted.getTypeName()
                + " has no natural order; use a Comparable class or a fixed enum in it, or declare a Set or Map";
    }

    /// For the class of a value that is being serialized.
    static String ofValue(Class<?> type) {
        if (isOfShell(type)) {
            return (isNameless(type) ? "this code" : type.getSimpleName())
                    + " was typed into the shell, so no other node has it; deploy it as a public record of your"
                    + " application, and start the shell with --class-path. JDK values, such as a Map, need neither";
        }
        if (type.isRecord() || type.isEnum()) {
            return type.getName() + " is not listed on this node; add " + type.getSimpleName() + ".class "
                    + WHERE_TO_LIST + ", on every node";
        }
        if (isNameless(type)) {
            return "a lambda or anonymous class in " + type.getNestHost().getName()
                    + " is not serializable; send a record that holds its arguments, and run the code in the receiver";
        }
        return type.getTypeName() + " is not serializable; " + remedy(type);
    }

    /// For the class of a value in a field that takes only listed records, such as a behaviour.
    static String ofCase(Class<?> declared, Class<?> type) {
        if (type.isRecord() || type.isEnum()) {
            return declared.getSimpleName() + " " + ofValue(type);
        }
        return isNameless(type) || isOfShell(type)
                ? ofValue(type)
                : type.getName() + " is not a record; " + asRecord(type)
                        + ", and get the services that it needs with Self.resource";
    }

    /// For a subclass of a sealed type that is neither a record nor an enum.
    static String ofPermitted(Class<?> sealed, Class<?> member) {
        String remedy = member.isInterface() ? "seal it too" : asRecord(member);
        return sealed.getName() + " permits " + member.getName() + ", which is neither record nor enum; " + remedy
                + (sealed.isInterface() ? "" : ", and make " + sealed.getSimpleName() + " a sealed interface");
    }

    private static String remedy(Class<?> type) {
        return container(type).or(() -> jdkValue(type)).orElseGet(() -> other(type));
    }

    private static Optional<String> container(Class<?> type) {
        if (type.isArray()) {
            return Optional.of("use List, because byte[] is the only serializable array");
        }
        if (Map.class.isAssignableFrom(type)) {
            return Optional.of("declare it as Map");
        }
        if (Set.class.isAssignableFrom(type)) {
            return Optional.of("declare it as Set");
        }
        if (List.class.isAssignableFrom(type) || type == Collection.class || type == Iterable.class) {
            return Optional.of("declare it as List");
        }
        return Collection.class.isAssignableFrom(type) || BaseStream.class.isAssignableFrom(type)
                ? Optional.of("copy its elements into a List")
                : Optional.empty();
    }

    private static Optional<String> jdkValue(Class<?> type) {
        if (Date.class.isAssignableFrom(type) || Calendar.class.isAssignableFrom(type)) {
            return Optional.of("use Instant");
        }
        if (Throwable.class.isAssignableFrom(type)) {
            return Optional.of("send its message, or a record that describes the failure");
        }
        if (Future.class.isAssignableFrom(type)) {
            return Optional.of("send its result when it is complete");
        }
        if (!isOfJdk(type)) {
            return Optional.empty();
        }
        if (TemporalAccessor.class.isAssignableFrom(type) || TemporalAmount.class.isAssignableFrom(type)) {
            return Optional.of("use a class of java.time, such as Instant or LocalDate, or register a ValueCodec");
        }
        if (type == OptionalInt.class || type == OptionalLong.class || type == OptionalDouble.class) {
            return Optional.of("use Optional");
        }
        if (CharSequence.class.isAssignableFrom(type)) {
            return Optional.of("use String");
        }
        return Number.class.isAssignableFrom(type)
                ? Optional.of("use int, long, double or BigDecimal")
                : Optional.empty();
    }

    private static String other(Class<?> type) {
        String resource = "leave it out, and get it with Self.resource(" + type.getSimpleName() + ".class)";
        if (SERVICES.stream().anyMatch(service -> service.isAssignableFrom(type))
                || SERVICE_SUFFIXES.stream().anyMatch(type.getSimpleName()::endsWith)) {
            return "it is a service, so " + resource + " where it is used";
        }
        if (isOfJdk(type)) {
            if (type.isAnnotationPresent(FunctionalInterface.class)) {
                return "send a record that holds the function's arguments, and run the code in the receiver";
            }
            return type.isInterface()
                    ? "declare the value's own type, or a sealed interface of records"
                    : "use a String or a record, or register a ValueCodec";
        }
        String asData = type.isInterface() || Modifier.isAbstract(type.getModifiers())
                ? "make it a sealed interface of records"
                : asRecord(type) + ", or register a ValueCodec";
        return asData + ". If it is a service, " + resource;
    }

    private static String asRecord(Class<?> type) {
        return KotlinDefaults.isKotlin(type)
                ? "make it a @JvmRecord data class (an enum if it has no properties)"
                : "make it a record";
    }

    private static boolean isNameless(Class<?> type) {
        return type.isHidden() || type.isSynthetic() || type.isAnonymousClass();
    }

    /// JShell wraps each snippet in a class of such a name.
    private static boolean isOfShell(Class<?> type) {
        return type.getName().startsWith("REPL.$JShell$");
    }

    private static boolean isOfJdk(Class<?> type) {
        return type.getName().startsWith("java.") || type.getName().startsWith("javax.");
    }
}
