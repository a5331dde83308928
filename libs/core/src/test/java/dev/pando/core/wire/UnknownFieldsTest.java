package dev.pando.core.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pando.tools.TestEffort;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.statistics.Statistics;
import org.junit.jupiter.api.Test;

/// An older build changes a state that a newer one stored with more fields.
final class UnknownFieldsTest {

    @WireName("Item")
    record Item(String id, int count) {
        Item more() {
            return new Item(id, count + 1);
        }
    }

    @WireName("Item")
    record NewItem(Optional<Gift> gift, String id, long points, int count) {}

    enum Paper {
        RED,
        BLUE
    }

    /// Has each kind of named type, and one that the older build knows, too.
    record Gift(Paper paper, LocalDate day, List<NewItem> with) {}

    private final Build<List<Item>> older = new Build<>() {};
    private final Build<List<NewItem>> newer = new Build<>() {};

    private static NewItem item(String id, int count, long points) {
        return new NewItem(Optional.empty(), id, points, count);
    }

    private List<NewItem> change(UnaryOperator<List<Item>> handler, NewItem... items) {
        return newer.read(older.write(handler.apply(older.read(newer.encode(List.of(items))))));
    }

    @Test
    void untouchedElementsKeepTheirUnknownFieldsInAnyOrder() {
        assertThat(change(
                        items -> List.of(items.get(2), new Item("new", 1), items.get(0), items.get(1)),
                        item("a", 1, 10),
                        item("a", 1, 20),
                        item("a", 1, 30)))
                .containsExactly(item("a", 1, 30), item("new", 1, 0), item("a", 1, 10), item("a", 1, 20));
    }

    @Test
    void anElementChangedAtItsIndexKeepsItsUnknownFields() {
        assertThat(change(items -> items.stream().map(Item::more).toList(), item("a", 1, 10), item("b", 2, 20)))
                .containsExactly(item("a", 2, 10), item("b", 3, 20));
    }

    @Test
    void anAmbiguousChangeIsRefusedWithTypeFieldAndRemedy() {
        assertThatThrownBy(() ->
                        change(items -> List.of(items.get(1), items.get(0).more()), item("a", 1, 10), item("b", 2, 20)))
                .isInstanceOf(WireException.class)
                .hasMessageContainingAll("Item.points", "Run a build that has the field", "@RemovedFields")
                .hasMessageNotContaining("Item.gift");
    }

    @Test
    void unknownFieldsWithDefaultValuesNeverRefuseAChange() {
        assertThat(change(items -> List.of(items.get(1), new Item("c", 1)), item("a", 1, 0), item("b", 2, 20)))
                .containsExactly(item("b", 2, 20), item("c", 1, 0));
    }

    @Test
    void aStateThatIsRolledBackHasItsUnknownFieldsAgain() {
        List<Item> read = older.read(newer.encode(List.of(item("a", 1, 10))));
        byte[] before = older.write(read);

        older.write(List.of());

        assertThat(older.write(read)).isEqualTo(before);
    }

    @Test
    void anElementAddedAfterAnEqualOneWasDeletedStartsWithDefaults() {
        older.read(newer.encode(List.of(item("a", 1, 10))));
        older.write(List.of());

        assertThat(newer.read(older.write(List.of(new Item("a", 1))))).containsExactly(item("a", 1, 0));
    }

    @Test
    void aListChangedInPlaceKeepsUnknownFields() {
        List<Item> items = new ArrayList<>(older.read(newer.encode(List.of(item("a", 1, 10), item("b", 1, 20)))));
        older.write(items);

        items.removeFirst();

        assertThat(newer.read(older.write(items))).containsExactly(item("b", 1, 20));
    }

    @Test
    void aSharedConstantDoesNotSpreadUnknownFields() {
        Build<Map<String, Item>> old = new Build<>() {};
        Build<Map<String, NewItem>> next = new Build<>() {};
        Item zero = new Item("", 0);
        old.read(next.encode(Map.of("a", item("a", 1, 10), "b", item("b", 1, 20))));
        old.write(Map.of("a", zero, "b", zero));

        assertThat(next.read(old.write(Map.of("a", zero, "b", zero, "c", zero))))
                .isEqualTo(Map.of("a", item("", 0, 10), "b", item("", 0, 20), "c", item("", 0, 0)));
    }

    @Test
    void setElementsThatDifferOnlyInUnknownFieldsCanBeReadButNotOverwritten() {
        Build<Set<Item>> old = new Build<>() {};
        byte[] stored = new Build<Set<NewItem>>() {}.encode(Set.of(item("a", 1, 0), item("a", 1, 20)));

        Set<Item> read = old.read(stored);

        assertThat(old.write(read)).isEqualTo(stored);
        assertThatThrownBy(() -> old.write(Set.of(new Item("a", 1), new Item("b", 1))))
                .hasMessageContainingAll("Item.points", "merged");
    }

    @WireName("Item")
    @RemovedFields({"points", "gift"})
    record SlimItem(String id, int count) {}

    @Test
    void removedFieldsAreDroppedForGood() {
        Build<List<SlimItem>> slim = new Build<>() {};
        List<SlimItem> read = slim.read(newer.encode(List.of(item("a", 1, 10), item("b", 1, 20))));

        assertThat(newer.read(slim.write(List.of(read.get(1), new SlimItem("a", 2)))))
                .containsExactly(item("b", 1, 0), item("a", 2, 0));
    }

    @RemovedFields("id")
    record Contradiction(String id) {}

    @Test
    void aRemovedFieldThatStillExistsIsAnError() {
        assertThatThrownBy(() -> new Build<Contradiction>() {})
                .hasMessageContainingAll("Contradiction.id", "@RemovedFields");
    }

    sealed interface Order {}

    @WireName("Open")
    record Open(String id) implements Order {}

    record Paid(String id) implements Order {}

    record Cancelled() implements Order {}

    @WireName("Open")
    record NewOpen(String id, long coupon) {}

    @Test
    void aChangeToAnotherSealedCaseIsRefusedIfItTakesOverFields() {
        Build<Order> old = new Build<>() {};
        old.read(new Build<NewOpen>() {}.encode(new NewOpen("a", 5)));

        assertThatThrownBy(() -> old.write(new Paid("a"))).hasMessageContaining("Open.coupon");
        assertThat(old.decode(old.write(new Cancelled()))).isEqualTo(new Cancelled());
    }

    @Test
    void equalRecordsOfTextKeepTheirOwnUnknownFields() {
        Build<List<Open>> old = new Build<>() {};
        Build<List<NewOpen>> next = new Build<>() {};
        List<Open> read = old.read(next.encode(List.of(new NewOpen("a", 1), new NewOpen("a", 2))));

        assertThat(next.read(old.write(List.of(read.get(1))))).containsExactly(new NewOpen("a", 2));
    }

    @WireName("Shop")
    record Shop(Item main, Optional<Item> spare, List<Item> list, Map<String, Item> map, Set<Item> set) {}

    @WireName("Shop")
    record NewShop(
            long takings,
            Set<NewItem> set,
            NewItem main,
            Optional<NewItem> spare,
            List<NewItem> list,
            Map<String, NewItem> map) {}

    /// The oracle: each item has an id of its own, and the newer build must find the same gift and points under it.
    @Property(tries = 5_000)
    @Tag("slow")
    void randomChangesByAnOlderBuildNeitherLoseNorMixUpUnknownFields(@ForAll("seeds") int seed) {
        Random random = new Random(seed);
        Build<Shop> old = new Build<>() {};
        Build<NewShop> next = new Build<>() {};
        int refused = 0;
        Map<String, NewItem> originals = new LinkedHashMap<>();
        NewShop first = randomShop(random, originals);
        byte[] stored = next.encode(first);
        Shop shop = old.read(stored);
        for (int step = 0; step < 30; step++) {
            String where = "step " + step;
            boolean ambiguous = random.nextInt(5) == 0;
            Shop changed = change(shop, random, "new" + step, ambiguous);
            try {
                stored = old.write(changed);
                shop = changed;
            } catch (WireException e) {
                assertThat(ambiguous).as("%s: %s", where, e).isTrue();
                refused++;
            }
            assertThat(next.read(stored)).as(where).isEqualTo(expected(shop, first.takings(), originals));
            assertThat(old.decode(stored)).as(where).isEqualTo(shop);
            if (random.nextInt(6) == 0) {
                shop = old.read(stored);
                stored = old.write(shop);
            }
            assertThat(old.write(shop)).as(where).isEqualTo(old.write(shop));
        }
        Statistics.label("a change is refused")
                .collect(refused > 0)
                .coverage(cases -> cases.check(true).count(n -> n > 0));
    }

    private static NewShop randomShop(Random random, Map<String, NewItem> originals) {
        for (int i = 0; i < 11; i++) {
            Gift gift = new Gift(Paper.values()[i % 2], LocalDate.ofEpochDay(i), List.of(item("in", i, 7)));
            originals.put(
                    "i" + i,
                    new NewItem(Optional.of(gift).filter(_ -> random.nextBoolean()), "i" + i, random.nextInt(3), 0));
        }
        List<NewItem> all = List.copyOf(originals.values());
        Map<String, NewItem> map = new LinkedHashMap<>();
        all.subList(8, 11).forEach(each -> map.put(each.id(), each));
        Set<NewItem> set = new LinkedHashSet<>(all.subList(2, 4));
        return new NewShop(random.nextLong(), set, all.get(0), Optional.of(all.get(1)), all.subList(4, 8), map);
    }

    /// Adds, deletes, updates or moves an item. An ambiguous change moves and updates one at once.
    private static Shop change(Shop shop, Random random, String id, boolean ambiguous) {
        Item main = shop.main();
        Optional<Item> spare = shop.spare();
        List<Item> list = new ArrayList<>(shop.list());
        Map<String, Item> map = new LinkedHashMap<>(shop.map());
        Set<Item> set = new LinkedHashSet<>(shop.set());
        if (list.isEmpty()) {
            return new Shop(main, spare, List.of(new Item(id, 0)), map, set);
        }
        int index = random.nextInt(list.size());
        UnaryOperator<Item> onTheWay = ambiguous ? Item::more : item -> item;
        switch (random.nextInt(11)) {
            case 0 -> list.add(index, new Item(id, 0));
            case 1 -> list.remove(index);
            case 2 -> list.set(index, list.get(index).more());
            case 3 -> Collections.shuffle(list, random);
            case 4 -> map.replaceAll((_, item) -> item.more());
            case 5 -> map.put(id, onTheWay.apply(list.remove(index)));
            case 6 -> set.add(onTheWay.apply(list.remove(index)));
            case 7 -> main = onTheWay.apply(list.set(index, main));
            case 8 -> {
                main = main.more();
                spare = spare.map(Item::more);
            }
            case 9 -> {
                spare.map(onTheWay).ifPresent(list::add);
                spare = spare.isPresent() ? Optional.empty() : Optional.of(list.remove(index));
            }
            default -> {
                Stream.concat(map.values().stream(), set.stream()).map(onTheWay).forEach(list::add);
                map.clear();
                set.clear();
            }
        }
        return new Shop(main, spare, list, map, set);
    }

    private static NewShop expected(Shop shop, long takings, Map<String, NewItem> originals) {
        Function<Item, NewItem> whole = item -> {
            NewItem original = originals.getOrDefault(item.id(), item(item.id(), 0, 0));
            return new NewItem(original.gift(), item.id(), original.points(), item.count());
        };
        Map<String, NewItem> map = new LinkedHashMap<>();
        shop.map().forEach((key, item) -> map.put(key, whole.apply(item)));
        return new NewShop(
                takings,
                new LinkedHashSet<>(shop.set().stream().map(whole).toList()),
                whole.apply(shop.main()),
                shop.spare().map(whole),
                shop.list().stream().map(whole).toList(),
                map);
    }

    @Provide
    Arbitrary<Integer> seeds() {
        return Arbitraries.integers().between(1, TestEffort.of(200, 5_000));
    }
}
