package dev.pando.core.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

/// Numbers that change their type, and fields that become optional.
final class WideningTest {

    private static final Codec PLAIN = Codec.builder().build();

    @WireName("Views")
    record Narrow(int count, Float share, List<Short> days, Map<Integer, Set<Byte>> hours) {}

    @WireName("Views")
    record Wide(long count, double share, List<BigInteger> days, Map<Long, Set<Double>> hours) {}

    @Test
    void numbersWidenInFieldsAndCollectionsOfStatesAndMessages() {
        Build<Narrow> older = new Build<>() {};
        Build<Wide> newer = new Build<>() {};
        Narrow narrow = new Narrow(7, 0.5f, List.of((short) 10), Map.of(1, Set.of((byte) 2)));
        Wide wide = new Wide(7, 0.5, List.of(BigInteger.TEN), Map.of(1L, Set.of(2.0)));

        assertThat(newer.read(older.encode(narrow))).isEqualTo(wide);
        assertThat(newer.decode(older.encode(narrow))).isEqualTo(wide);
        assertThat(older.read(newer.encode(wide))).isEqualTo(narrow);
        assertThat(older.decode(newer.encode(wide))).isEqualTo(narrow);
    }

    @Test
    void aStateThatIsANumberOrACollectionWidens() {
        assertThat(new Build<Long>() {}.read(PLAIN.encode(5))).isEqualTo(5L);
        assertThat(new Build<Optional<Long>>() {}.read(PLAIN.encode(5))).contains(5L);
        assertThat(new Build<Map<String, List<Long>>>() {}.read(PLAIN.encode(Map.of("a", List.of(5)))))
                .isEqualTo(Map.of("a", List.of(5L)));
    }

    @Test
    void aDoubleBecomesTheDecimalThatItPrintsAs() {
        assertThat(new Build<BigDecimal>() {}.read(PLAIN.encode(0.1))).isEqualTo("0.1");
        assertThat(new Build<Double>() {}.read(PLAIN.encode(new BigDecimal("0.10"))))
                .isEqualTo(0.1);
    }

    @Test
    void aValueThatWouldBeRoundedIsRefused() {
        assertInexact(new Build<Integer>() {}, 1L << 31, 0.5, Double.NaN, new BigDecimal("1.5"));
        assertInexact(new Build<Double>() {}, (1L << 53) + 1, Long.MAX_VALUE, new BigDecimal("1e399"));
        assertInexact(new Build<Float>() {}, 0.1, 1e300, (1 << 24) + 1);
        assertInexact(new Build<BigDecimal>() {}, Double.POSITIVE_INFINITY);
        assertInexact(new Build<BigInteger>() {}, new BigDecimal("1e999999"), new BigDecimal("1e-999999"));
    }

    private static void assertInexact(Build<?> reader, Number... numbers) {
        for (Number number : numbers) {
            assertThatThrownBy(() -> reader.read(PLAIN.encode(number)))
                    .isInstanceOf(WireException.class)
                    .hasMessageContaining("without loss");
        }
    }

    private record Kind(Build<? extends Number> build, Function<BigInteger, Number> nearest) {}

    private final List<Kind> kinds = List.of(
            new Kind(new Build<Byte>() {}, BigInteger::byteValue),
            new Kind(new Build<Short>() {}, BigInteger::shortValue),
            new Kind(new Build<Integer>() {}, BigInteger::intValue),
            new Kind(new Build<Long>() {}, BigInteger::longValue),
            new Kind(new Build<Float>() {}, BigInteger::floatValue),
            new Kind(new Build<Double>() {}, BigInteger::doubleValue),
            new Kind(new Build<BigInteger>() {}, whole -> whole));

    @Property(tries = 10_000)
    void aRandomIntegerIsReadAsAnotherTypeExactlyIfThatTypeHoldsIt(@ForAll Random random) {
        BigInteger near = random.nextBoolean()
                ? new BigInteger(random.nextInt(70), random)
                : BigInteger.TWO.pow(random.nextInt(70)).add(BigInteger.valueOf(random.nextInt(3) - 1));
        Number written =
                kinds.get(random.nextInt(kinds.size())).nearest().apply(random.nextBoolean() ? near : near.negate());
        Kind reader = kinds.get(random.nextInt(kinds.size()));
        Number expected = reader.nearest().apply(exact(written));
        if (exact(expected).equals(exact(written))) {
            assertThat(reader.build().read(PLAIN.encode(written))).isEqualTo(expected);
        } else {
            assertInexact(reader.build(), written);
        }
    }

    private static BigInteger exact(Number number) {
        return number instanceof Float || number instanceof Double
                ? new BigDecimal(number.doubleValue()).toBigIntegerExact()
                : new BigInteger(number.toString());
    }

    sealed interface Way {}

    record Post() implements Way {}

    @WireName("Order")
    record Required(int count, String note, boolean gift, Instant at, Post post, Way way, List<String> tags) {}

    @WireName("Order")
    record Relaxed(
            Optional<Long> count,
            Optional<String> note,
            Optional<Boolean> gift,
            Optional<Instant> at,
            Optional<Post> post,
            Optional<Way> way,
            Optional<List<String>> tags) {}

    private static Relaxed relaxed(Optional<Long> count) {
        return new Relaxed(
                count,
                Optional.of("x"),
                Optional.of(true),
                Optional.of(Instant.EPOCH),
                Optional.of(new Post()),
                Optional.of(new Post()),
                Optional.of(List.of()));
    }

    @Test
    void aFieldCanBecomeOptionalAndTheOlderBuildReadsItWhileItIsPresent() {
        Build<Required> older = new Build<>() {};
        Build<Relaxed> newer = new Build<>() {};
        Required required = new Required(3, "x", true, Instant.EPOCH, new Post(), new Post(), List.of());

        assertThat(newer.read(older.encode(required))).isEqualTo(relaxed(Optional.of(3L)));
        assertThat(older.read(newer.encode(relaxed(Optional.of(3L))))).isEqualTo(required);
        assertThatThrownBy(() -> older.read(newer.encode(relaxed(Optional.empty()))))
                .hasMessageContaining("Required.count: expected int, got empty optional");
    }
}
