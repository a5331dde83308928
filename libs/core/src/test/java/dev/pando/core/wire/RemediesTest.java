package dev.pando.core.wire;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.time.chrono.JapaneseDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.sql.DataSource;
import kotlin.Metadata;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// An error about a type that is not serializable says what to write instead.
final class RemediesTest {

    static final class Plain {}

    interface Mailer {}

    @Metadata
    static final class DataClass implements KotlinMessage {}

    sealed interface KotlinMessage permits DataClass {}

    abstract static sealed class SealedClass permits Subclass {}

    static final class Subclass extends SealedClass {}

    record OfCollection(Collection<String> field) {}

    record OfArrayList(ArrayList<String> field) {}

    record OfHashMap(HashMap<String, String> field) {}

    record OfHashSet(HashSet<String> field) {}

    @SuppressWarnings("ArrayRecordComponent") // the mistake under test
    record OfArray(int[] field) {}

    record OfDate(Date field) {}

    record OfOtherCalendar(List<JapaneseDate> field) {}

    record OfOptionalInt(OptionalInt field) {}

    record OfAtomic(AtomicLong field) {}

    record OfPattern(Pattern field) {}

    record OfException(Exception field) {}

    record OfFunction(Function<String, String> field) {}

    record OfDataSource(DataSource field) {}

    record OfPlain(Plain field) {}

    record OfInterface(Mailer field) {}

    record OfKotlin(DataClass field) {}

    record OfKotlinMessage(KotlinMessage field) {}

    record OfSealedClass(SealedClass field) {}

    record OfVariable<T>(T field) {}

    record Unlisted() {}

    static Stream<Arguments> fields() {
        return Stream.of(
                arguments(OfCollection.class, "declare it as List"),
                arguments(OfArrayList.class, "declare it as List"),
                arguments(OfHashMap.class, "declare it as Map"),
                arguments(OfHashSet.class, "declare it as Set"),
                arguments(OfArray.class, "int[] is not serializable; use List"),
                arguments(OfDate.class, "use Instant"),
                arguments(OfOtherCalendar.class, "use a class of java.time"),
                arguments(OfOptionalInt.class, "use Optional"),
                arguments(OfAtomic.class, "use int, long"),
                arguments(OfPattern.class, "use a String or a record"),
                arguments(OfException.class, "send its message"),
                arguments(OfFunction.class, "send a record"),
                arguments(OfDataSource.class, "get it with Self.resource(DataSource.class)"),
                arguments(OfPlain.class, "make it a record"),
                arguments(OfPlain.class, "Self.resource(Plain.class)"),
                arguments(OfInterface.class, "make it a sealed interface of records"),
                arguments(OfInterface.class, "Self.resource(Mailer.class)"),
                arguments(OfKotlin.class, "@JvmRecord"),
                arguments(OfKotlinMessage.class, "@JvmRecord"),
                arguments(OfSealedClass.class, "make it a record, and make SealedClass a sealed interface"),
                arguments(OfVariable.class, "write a record for each type"));
    }

    @ParameterizedTest
    @MethodSource("fields")
    void aFieldThatIsNotSerializableIsNamedWithItsRemedy(Class<?> record, String remedy) {
        assertThatThrownBy(() -> Codec.builder().roots(record).build())
                .isInstanceOf(WireException.class)
                .hasMessageContainingAll(record.getSimpleName() + ".field", remedy);
    }

    @SuppressWarnings("UnnecessaryStringBuilder") // the builder is the value that is refused
    static Stream<Arguments> values() {
        return Stream.of(
                arguments(new Unlisted(), "add Unlisted.class to the types of Pando.start(…) or Protocols.of(…)"),
                arguments((Runnable) () -> {}, "a lambda or anonymous class in " + RemediesTest.class.getName()),
                arguments(new Object() {}, "send a record"),
                arguments(new ArrayDeque<>(), "copy its elements into a List"),
                arguments(new long[0], "long[] is not serializable; use List"),
                arguments(new StringBuilder(), "use String"),
                arguments(new Plain(), "make it a record"),
                arguments(new DataClass(), "@JvmRecord"),
                arguments(Collections.singletonList(null), "leave it out, or use Optional"));
    }

    @ParameterizedTest
    @MethodSource("values")
    void aValueThatIsNotSerializableIsRefusedWithItsRemedy(Object value, String remedy) {
        assertThatThrownBy(() -> Codec.builder().build().encode(value))
                .isInstanceOf(WireException.class)
                .hasMessageContaining(remedy);
    }

    @Test
    void aReceiverThatLacksATypeSaysWhereToListIt() {
        byte[] frame = Codec.builder().roots(Unlisted.class).build().encode(new Unlisted());

        assertThatThrownBy(() -> Codec.builder().build().decode(Object.class, frame))
                .hasMessageContainingAll("Unlisted is not listed", "Pando.start(…) or Protocols.of(…)");
    }
}
