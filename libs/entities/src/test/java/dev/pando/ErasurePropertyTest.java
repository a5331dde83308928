package dev.pando;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.core.Step;
import dev.pando.sql.internal.jdbc.Product;
import dev.pando.testkit.TemporaryFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Blob;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.lifecycle.AfterProperty;

/// After `erase`, none of Pando's tables has a text from the content of that entity.
@Tag("slow")
final class ErasurePropertyTest {

    /// The ways in which a text gets into the tables.
    enum Use {
        CALL,
        CALL_ONCE,
        LARGE_ANSWER,
        ONE_WAY,
        FAILING_CALL,
        TIMER,
        DEAD_TIMER,
        MESSAGE,
        DEAD_MESSAGE,
        RETRIED_JOB,
        QUICK_JOB,
        DEAD_ACTION,
        RESTART
    }

    record Person(int id) implements Entity<Person.Note, List<String>> {

        record Note(Use use, String text) implements Ask<Person, String> {}

        record Check(String text, boolean fails) implements Job<Note> {
            @Override
            public Note run(String id) {
                if (fails) {
                    throw new IllegalStateException(text);
                }
                return new Note(Use.CALL, text);
            }

            @Override
            public Note failed(String error) {
                return new Note(Use.CALL, error);
            }
        }

        record Mail(String text) implements Action {
            @Override
            public void run(String id) {
                throw new IllegalStateException(text);
            }
        }

        @Override
        public List<String> init() {
            return List.of();
        }

        @Override
        public Step<List<String>> handle(Note note, List<String> texts) {
            String text = note.text();
            switch (note.use()) {
                case FAILING_CALL -> throw new IllegalArgumentException(text);
                case TIMER -> effects().setTimer(text, Duration.ofDays(1), new Note(Use.CALL, text));
                case DEAD_TIMER -> effects().setTimer("dead", Duration.ZERO, new Note(Use.FAILING_CALL, text));
                case MESSAGE -> effects().send(this, new Note(Use.CALL, text));
                case DEAD_MESSAGE -> effects().send(this, new Note(Use.FAILING_CALL, text));
                case RETRIED_JOB, QUICK_JOB -> effects().start(new Check(text, note.use() == Use.RETRIED_JOB));
                case DEAD_ACTION -> effects().perform(new Mail(text));
                default -> {}
            }
            List<String> next = new ArrayList<>(texts);
            next.add(text);
            return Step.reply(note, text.repeat(note.use() == Use.LARGE_ANSWER ? 5000 : 1), next);
        }
    }

    private static final class Node implements AutoCloseable {
        final Shop shop;
        Pando pando;

        Node(Product product, Path folder) throws SQLException {
            shop = new Shop(product, folder);
            shop.pando.close();
            pando = start();
        }

        Pando start() {
            return Pando.builder(Person.class)
                    .shards(4)
                    .attempts(1)
                    .job(Person.Check.class, options -> options.attempts(9))
                    .start(shop.pool);
        }

        @Override
        public void close() {
            pando.close();
            shop.close();
        }
    }

    private final Map<Product, Node> nodes = new EnumMap<>(Product.class);
    private final AtomicInteger ids = new AtomicInteger();
    private final TemporaryFolder folder = TemporaryFolder.create("erasure");

    ErasurePropertyTest() throws IOException {}

    @AfterProperty
    void close() {
        nodes.values().forEach(Node::close);
        folder.close();
    }

    @Property(tries = 60)
    void noTableHasAMarkerOfAnErasedEntity(@ForAll Product product, @ForAll @Size(max = 12) List<Use> uses)
            throws Exception {
        if (!nodes.containsKey(product)) {
            nodes.put(product, new Node(product, folder.path()));
        }
        Node node = nodes.get(product);
        var erased = new Person(ids.incrementAndGet());
        var neighbour = new Person(ids.incrementAndGet());
        String marker = "marker-" + erased.id() + "-";
        String kept = "marker-" + neighbour.id() + "-";
        node.pando.callOnce("key", neighbour, new Person.Note(Use.TIMER, kept));
        node.pando.call(erased, new Person.Note(Use.CALL, marker));
        for (int i = 0; i < uses.size(); i++) {
            use(node, erased, new Person.Note(uses.get(i), marker), "key " + i);
        }
        assertThat(tablesWith(node.shop, marker)).isNotEmpty();

        var _ = node.pando.erase(erased);

        assertThat(tablesWith(node.shop, marker)).isEmpty();
        assertThat(node.pando.inspect(erased).items()).isEmpty();
        assertThat(tablesWith(node.shop, kept))
                .containsOnly("pando_entity", "pando_entity_answer", "pando_entity_item");
        var _ = node.pando.erase(neighbour);
        assertThat(tablesWith(node.shop, "marker-")).as("of earlier tries too").isEmpty();
    }

    private static void use(Node node, Person person, Person.Note note, String key) {
        switch (note.use()) {
            case CALL_ONCE -> node.pando.callOnce(key, person, note);
            case ONE_WAY -> node.pando.send(person, note);
            case FAILING_CALL -> Shop.fails(EntityException.Reason.FAILED, () -> node.pando.call(person, note));
            case RESTART -> {
                node.pando.close();
                node.pando = node.start();
            }
            default -> node.pando.call(person, note);
        }
    }

    private static List<String> tablesWith(Shop shop, String text) throws SQLException {
        List<String> found = new ArrayList<>();
        try (Connection connection = shop.connect();
                ResultSet tables = connection.getMetaData().getTables(null, null, "%", new String[] {"TABLE"})) {
            while (tables.next()) {
                String table = tables.getString("TABLE_NAME");
                if (table.toLowerCase(Locale.ROOT).startsWith("pando_") && contains(connection, table, text)) {
                    found.add(table.toLowerCase(Locale.ROOT));
                }
            }
        }
        return found;
    }

    private static boolean contains(Connection connection, String table, String text) throws SQLException {
        try (var statement = connection.createStatement();
                ResultSet row = statement.executeQuery("select * from \"" + table + "\"")) {
            while (row.next()) {
                for (int column = 1; column <= row.getMetaData().getColumnCount(); column++) {
                    Object value = row.getObject(column);
                    String content = value instanceof byte[] || value instanceof Blob
                            ? new String(row.getBytes(column), ISO_8859_1)
                            : String.valueOf(value);
                    if (content.contains(text)) {
                        return true;
                    }
                }
            }
        }
        return false;
    }
}
