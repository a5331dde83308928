package dev.pando;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.core.Step;
import dev.pando.sql.internal.jdbc.Product;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// `Pando.states` on real databases.
@Tag("slow")
@Timeout(120)
final class StatesTest {

    record Note(String id) implements Entity<Note.Fill, String> {
        record Fill(int length) implements Ask<Note, Void> {}

        @Override
        public String init() {
            return "";
        }

        @Override
        public Step<String> handle(Fill fill, String text) {
            return Step.reply(fill, "x".repeat(fill.length()));
        }
    }

    @ParameterizedTest
    @EnumSource
    void eachStateIsListedOnceWhetherItsPageEndsByCountOrByBytes(Product product, @TempDir Path folder)
            throws Exception {
        Map<Note, Integer> lengths = new HashMap<>();
        IntStream.rangeClosed(1, 1050).forEach(i -> lengths.put(new Note("a" + i), i));
        // Their order differs between UTF-8, UTF-16 and a locale.
        List.of("b", "é", "z", "zZ", "za", "ｚ", "😀").forEach(id -> lengths.put(new Note(id), 900_000));
        lengths.put(new Note(""), 1);
        try (var shop = new Shop(product, folder)) {
            shop.call("of another kind", shop.change(_ -> {}));
            shop.pando.close();
            try (Pando pando =
                    Pando.builder(Note.class, Shop.Customer.class).shards(4).start(shop.pool)) {
                lengths.entrySet().stream()
                        .map(note -> pando.callAsync(note.getKey(), new Note.Fill(note.getValue())))
                        .toList()
                        .forEach(CompletableFuture::join);
                assertThat(pando.delete(new Note("a7"))).isTrue();
                lengths.remove(new Note("a7"));

                assertThat(pando.states(Note.class)
                                .map(note ->
                                        Map.entry(note.getKey(), note.getValue().length())))
                        .containsExactlyInAnyOrderElementsOf(lengths.entrySet());
            }
        }
    }
}
