package dev.pando;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.pando.core.Step;
import dev.pando.postgres.PostgresServer;
import dev.pando.testkit.FreePorts;
import dev.pando.tools.Tools;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Entities without writes do not pay for that feature. The counts come from the log of a PostgreSQL server.
@Tag("slow")
@Timeout(120)
final class StatementCountTest {

    private static final int CHANGES = 20;
    private static final Pattern STATEMENT =
            Pattern.compile("(?m)^@(\\S+) LOG: +(?:statement|execute \\S+): (.*(?:\\n\\t.*)*)");
    private static final Pattern FUNCTION = Pattern.compile("pando_entity_(\\w+)\\(");

    record Counter() implements Entity<Counter.Add, Integer> {
        record Add() implements Ask<Counter, Void> {}

        @Override
        public Integer init() {
            return 0;
        }

        @Override
        public Step<Integer> handle(Add add, Integer count) {
            return Step.reply(add, count + 1);
        }
    }

    @Test
    void aChangeWithoutWritesIsOneTransactionWithOneQuery(@TempDir Path folder) throws Exception {
        Tools.need(PostgresServer.programs().isPresent(), PostgresServer.MISSING);
        try (var server = PostgresServer.create(
                        PostgresServer.programs().orElseThrow(),
                        folder,
                        FreePorts.take(1).getFirst(),
                        "fsync=off",
                        "lc_messages=C",
                        "log_statement=all",
                        "log_line_prefix=@%v ");
                var pool = new HikariDataSource()) {
            server.start();
            pool.setJdbcUrl(server.url(PostgresServer.USER) + "?user=" + PostgresServer.USER);
            try (Pando pando = Pando.builder(Counter.class).shards(1).start(pool)) {
                pando.call(new Counter(), new Counter.Add());
                Path log = folder.resolve("postgres.log");
                int start = Files.readString(log).length();
                for (int i = 0; i < CHANGES; i++) {
                    pando.call(new Counter(), new Counter.Add());
                }

                // The lease and the poller run by the clock, and verify nothing.
                assertThat(transactions(Files.readString(log).substring(start)))
                        .filteredOn(statements -> statements.toString().contains("verify"))
                        .isEqualTo(Collections.nCopies(
                                CHANGES,
                                List.of("BEGIN", "set", "set", "select begin verify fence write_rows", "commit")));
            }
        }
    }

    private static Collection<List<String>> transactions(String log) {
        return STATEMENT
                .matcher(log)
                .results()
                .collect(groupingBy(line -> line.group(1), mapping(line -> outline(line.group(2)), toList())))
                .values();
    }

    /// The first word of a statement, and the functions of Pando that it calls.
    private static String outline(String sql) {
        return sql.strip().split("\\s", 2)[0]
                + FUNCTION.matcher(sql)
                        .results()
                        .map(call -> " " + call.group(1))
                        .collect(joining());
    }
}
