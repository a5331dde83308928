package dev.pando.core.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class NullableFieldsTest {
    interface OtherLibrary {
        @Retention(RetentionPolicy.RUNTIME)
        @Target(ElementType.METHOD)
        @interface Nullable {}
    }

    @WireName("Plan")
    record Required(String coupon) {}

    @WireName("Plan")
    record Lenient(@Nullable String coupon) {}

    @WireName("Plan")
    record Wrapped(Optional<String> coupon) {}

    @WireName("Plan")
    record Extended(
            @Nullable String coupon,
            @OtherLibrary.Nullable Integer seats,
            @WireDefault("7") @Nullable Long days) {}

    @SuppressWarnings("NullableOptional") // the mistake under test
    record Both(@Nullable Optional<String> coupon) {}

    private final Build<Required> required = new Build<>() {};
    private final Build<Lenient> lenient = new Build<>() {};
    private final Build<Wrapped> wrapped = new Build<>() {};
    private final Build<Extended> extended = new Build<>() {};

    @Test
    void aPresentValueKeepsItsBytes() {
        assertThat(lenient.encode(new Lenient("x"))).isEqualTo(required.encode(new Required("x")));
    }

    @Test
    void nullConvertsToAndFromAnEmptyOptional() {
        assertThat(wrapped.read(lenient.encode(new Lenient(null))).coupon()).isEmpty();
        assertThat(lenient.read(wrapped.encode(new Wrapped(Optional.empty()))).coupon())
                .isNull();
        assertThat(lenient.read(wrapped.encode(new Wrapped(Optional.of("x")))).coupon())
                .isEqualTo("x");
    }

    @Test
    @SuppressWarnings("NullAway") // it does not read the annotation of the other library
    void aMissingFieldIsNullUnlessItHasADefault() {
        assertThat(extended.read(lenient.encode(new Lenient(null)))).isEqualTo(new Extended(null, null, 7L));
    }

    @Test
    void nullSurvivesBesideUnknownFieldsAndAsOne() {
        var _ = lenient.read(extended.encode(new Extended("x", 3, null)));

        assertThat(extended.read(lenient.write(new Lenient(null)))).isEqualTo(new Extended(null, 3, null));
    }

    @Test
    @SuppressWarnings("NullAway") // the mistake under test
    void otherNullsAreRefused() {
        assertThatThrownBy(() -> required.encode(new Required(null)))
                .hasMessageContainingAll("Required.coupon", "@Nullable");
        assertThatThrownBy(() -> required.read(lenient.encode(new Lenient(null))))
                .hasMessageContaining("Required.coupon");
        assertThatThrownBy(() -> new Build<Both>() {}.encode(new Both(null))).hasMessageContaining("Both.coupon");
    }
}
