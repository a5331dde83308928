package dev.pando.core.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

final class GenericRecordsTest {
    record Item(String name) {}

    record Page<T>(List<T> items) {}

    sealed interface Result<T, E> {}

    record Ok<E, T>(T value) implements Result<T, E> {}

    record Failed<T, E>(E error) implements Result<T, E> {}

    record Several<T, E>(T first) implements Result<List<T>, E> {}

    record Tree<T>(T value, List<Tree<T>> children) {}

    record Report(Page<? extends Item> page, Result<Page<Long>, String> result, Tree<SortedSet<String>> tree) {}

    record Growing<T>(T value, Optional<Growing<List<T>>> next) {}

    @SuppressWarnings("rawtypes") // the mistake under test
    record Raw(Page<Item> fixed, Page raw) {}

    @SuppressWarnings("UnusedTypeParameter") // the case under test
    record Handle<T>(long id) {}

    @Test
    void eachUseHasItsOwnArguments() {
        var leaf = new Tree<SortedSet<String>>(new TreeSet<>(Set.of("b", "a")), List.of());
        var report = new Report(
                new Page<>(List.of(new Item("tea"))),
                new Ok<>(new Page<>(List.of(1L))),
                new Tree<>(new TreeSet<>(), List.of(leaf)));
        var build = new Build<Report>() {};

        Report read = (Report) build.decode(build.encode(report));

        assertThat(read).isEqualTo(report);
        assertThat(read.tree().children().getFirst().value().first()).isEqualTo("a");
    }

    @Test
    void aChangedArgumentIsConvertedOrRefused() {
        byte[] stored = new Build<Result<Integer, String>>() {}.encode(new Ok<>(1));

        assertThat(new Build<Result<Long, String>>() {}.read(stored)).isEqualTo(new Ok<>(1L));
        assertThatThrownBy(() -> new Build<Result<String, Integer>>() {}.read(stored))
                .hasMessageContainingAll("Ok.value", "expected text");
    }

    @Test
    void aWholeValueIsReadWithoutItsDeclaredType() {
        var build = new Build<Result<List<Item>, String>>() {};
        Result<List<Item>, String> value = new Several<>(new Item("tea"));

        assertThat(build.decode(build.encode(value))).isEqualTo(value);
    }

    @Test
    void anArgumentThatNoFieldHoldsNeedNotBeSerializable() {
        var build = new Build<Page<Handle<Thread>>>() {};
        var page = new Page<>(List.of(new Handle<Thread>(1)));

        assertThat(build.read(build.encode(page))).isEqualTo(page);
    }

    @Test
    void argumentsThatAreNotFixedAreRefusedAtTheStart() {
        assertThatThrownBy(() -> new Build<Raw>() {}).hasMessageContainingAll("Page.items", "fixed type arguments");
        assertThatThrownBy(() -> new Build<Page<?>>() {}).hasMessageContainingAll("Page.items", "could be anything");
        assertThatThrownBy(() -> new Build<Growing<String>>() {})
                .hasMessageContainingAll("Growing.next", "nest deeper");
    }
}
