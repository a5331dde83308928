package dev.pando.sql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.postgres.PostgresServer;
import dev.pando.postgres.SharedPostgres;
import dev.pando.sql.internal.entities.Changes;
import dev.pando.sql.internal.entities.EntityStore;
import dev.pando.sql.internal.entities.EntityStore.Holder;
import dev.pando.sql.internal.entities.Key;
import dev.pando.sql.internal.entities.Operation;
import dev.pando.sql.internal.entities.Result;
import dev.pando.sql.internal.entities.Row;
import dev.pando.sql.internal.entities.Write;
import dev.pando.sql.internal.jdbc.Sql;
import dev.pando.tools.TestEffort;
import dev.pando.tools.Tools;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.postgresql.ds.PGSimpleDataSource;
import org.postgresql.jdbc.PreferQueryMode;

/// Generated statements that share a transaction store the same rows as with plain JDBC, and each with its state.
@Tag("slow")
@Timeout(300)
final class PipelinedWritesPropertyTest {

    private static final Holder HOLDER = new Holder(1, "ann");
    private static final List<String> GAPS = List.of("", "", " ", "\n", "/* ; ? ' */", "-- ; ? '\n", "--\r");
    private static final List<String> TEXTS =
            List.of("'a'", "';'", "'--'", "'/*'", "'?''a'", "$$;'$$", "$a$ $$ $a$", "E'\\';'", "'a'\n'b'", "null");
    private static final List<String> ENDINGS =
            List.of("", "", ";", ";\n", " -- a", " -- a;", "; -- a", "; /* a */", " /* a */;");

    @ParameterizedTest
    @EnumSource
    void sharedStatementsAgreeWithPlainExecution(PreferQueryMode mode) throws SQLException {
        Tools.need(PostgresServer.programs().isPresent(), PostgresServer.MISSING);
        var source = new PGSimpleDataSource();
        source.setURL(SharedPostgres.newDatabase());
        source.setUser(PostgresServer.USER);
        source.setPreferQueryMode(mode);
        try (EntityStore store = SqlEntityStore.open(source, "test");
                Connection plain = source.getConnection()) {
            Sql.execute(plain, "create table entries (id int, entry text not null)");
            var _ = store.shards(1);
            var acquired = (Result.Acquired) store.execute(HOLDER, Instant.EPOCH, List.of(new Operation.Acquire(0)))
                    .getFirst();
            for (int seed = 1; seed <= TestEffort.of(60, 1000); seed++) {
                compare(seed, store, acquired.token(), plain);
            }
        }
    }

    private static void compare(int seed, EntityStore store, long token, Connection plain) throws SQLException {
        var random = new SplittableRandom(seed);
        List<String> texts = new ArrayList<>(List.of(generate(random)));
        while (random.nextInt(3) > 0) {
            texts.add(random.nextBoolean() ? texts.getLast() : generate(random));
        }
        boolean inParts = random.nextBoolean();
        List<String> accepted = IntStream.range(0, texts.size())
                .filter(id -> tryPlainly(plain, texts.get(id), id))
                .mapToObj(Integer::toString)
                .toList();
        List<String> rows = takeRows(plain);

        List<Result> results = store.execute(HOLDER, Instant.EPOCH, transaction(texts, token, inParts));

        // On a slow machine a part may run out of time.
        List<String> expected = accepted.stream()
                .filter(id -> inParts ? !isLate(results.get(Integer.parseInt(id))) : accepted.size() == texts.size())
                .toList();
        String description = "seed " + seed + ": " + texts + " gives " + results;
        assertThat(IntStream.range(0, texts.size())
                        .filter(id -> results.get(id) instanceof Result.Done)
                        .mapToObj(Integer::toString))
                .as(description)
                .containsExactlyElementsOf(expected);
        assertThat(Sql.texts(plain, "delete from pando_entity returning id"))
                .as(description)
                .containsExactlyInAnyOrderElementsOf(expected);
        assertThat(takeRows(plain))
                .as(description)
                .containsExactlyInAnyOrderElementsOf(rows.stream()
                        .filter(row -> expected.contains(row.substring(0, row.indexOf(' '))))
                        .toList());
    }

    private static boolean isLate(Result result) {
        return result instanceof Result.Skipped(Result cause)
                && !(cause instanceof Result.WriteFailed failed
                        && failed.reason() == Result.WriteFailed.Reason.REFUSED);
    }

    private static String generate(RandomGenerator random) {
        return pick(GAPS, random) + "insert into entries values (?," + pick(GAPS, random) + pick(TEXTS, random) + ")"
                + pick(ENDINGS, random);
    }

    private static String pick(List<String> choices, RandomGenerator random) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static boolean tryPlainly(Connection plain, String sql, int id) {
        try (var statement = plain.prepareStatement(sql)) {
            statement.setInt(1, id);
            statement.execute();
            return true;
        } catch (SQLException _) {
            return false;
        }
    }

    private static List<String> takeRows(Connection plain) throws SQLException {
        return Sql.texts(plain, "delete from entries returning id || ' ' || entry");
    }

    private static List<Operation> transaction(List<String> texts, long token, boolean inParts) {
        var changes = new Changes(
                Optional.of(new Row(new byte[1], new byte[1])),
                List.of(),
                false,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of());
        List<Operation> operations = new ArrayList<>();
        List<Write> sql = new ArrayList<>();
        for (int id = 0; id < texts.size(); id++) {
            operations.add(new Operation.Commit(new Key(0, "Account", Integer.toString(id)), token, changes));
            sql.add(Write.Statement.of(texts.get(id), id));
        }
        operations.add(new Operation.Writes(
                sql,
                Write.TIMEOUT_MAX,
                Write.TIMEOUT_MAX,
                Write.TIMEOUT_MAX,
                Optional.empty(),
                Collections.nCopies(inParts ? sql.size() : 0, 1)));
        return operations;
    }
}
