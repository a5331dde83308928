package dev.pando.core.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pando.core.ExitReason;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/// Two releases of an application between which all types were renamed.
@Tag("slow")
final class WireNameTest {

    private static final Release OLD = Release.of("""
        public enum Kind { PHONE, WEB }
        public sealed interface Way {}
        public record Post(String zone) implements Way {}
        public record Line(String article) {}
        public record Order(String id, Kind kind, Way way, List<Line> lines) {}
        """);

    private static final Release NEW = Release.of("""
        @dev.pando.core.wire.WireName("shop.Shop$Kind") public enum Channel { WEB, PHONE }
        public sealed interface Delivery {}
        @dev.pando.core.wire.WireName("shop.Shop$Post") public record Mail(String zone) implements Delivery {}
        @dev.pando.core.wire.WireName("shop.Shop$Line") public record Item(String article) {}
        @dev.pando.core.wire.WireName("shop.Shop$Order")
        public record Purchase(String id, Channel kind, Delivery way, List<Item> lines) {}
        """, "Purchase");

    private static Object constant(Release release, String type, String name) {
        return Stream.of(release.type(type).getEnumConstants())
                .filter(constant -> constant.toString().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static final Object ORDER = OLD.make(
            "Order",
            "a-1",
            constant(OLD, "Kind", "WEB"),
            OLD.make("Post", "north"),
            List.of(OLD.make("Line", "wheel"), OLD.make("Line", "bolt")));

    private static final Object PURCHASE = NEW.make(
            "Purchase",
            "a-1",
            constant(NEW, "Channel", "WEB"),
            NEW.make("Mail", "north"),
            List.of(NEW.make("Item", "wheel"), NEW.make("Item", "bolt")));

    @Test
    void eachReleaseReadsWhatTheOtherWrites() {
        assertThat(OLD.sendTo(NEW, ORDER)).isEqualTo(PURCHASE);
        assertThat(NEW.sendTo(OLD, PURCHASE)).isEqualTo(ORDER);
    }

    @Test
    void renameKeepsTheEncodedKey() {
        assertThat(NEW.codec().encodeKey(PURCHASE)).isEqualTo(OLD.codec().encodeKey(ORDER));
    }

    @TestFactory
    Stream<DynamicTest> twoTypesOfOneNameAreRefusedByName() {
        return Stream.of("@dev.pando.core.wire.WireName(\"shop.Shop$Line\")", "@dev.pando.core.wire.WireName(\"x\")")
                .map(name -> DynamicTest.dynamicTest(name, () -> {
                    String line = name.contains("x") ? name : "";
                    assertThatThrownBy(() -> Release.of(line + " public record Line() {} " + name
                                    + " public record Item() {} public record Order(Line line, Item item) {}"))
                            .isInstanceOf(WireException.class)
                            .hasMessageContaining("shop.Shop$Line")
                            .hasMessageContaining("shop.Shop$Item")
                            .hasMessageContaining("WireName");
                }));
    }

    @WireName("shop.OutOfStock")
    private static final class SoldOut extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    @Test
    void aReasonNamesAnExceptionAsTheWireDoes() {
        assertThat(ExitReason.Crash.of(new SoldOut()).type()).isEqualTo("shop.OutOfStock");
    }

    @Test
    void aTypeWithoutANameGoesByThatOfItsClass() {
        assertThat(WireNames.of(Payload.class)).isEqualTo("dev.pando.core.wire.Payload");
    }
}
