package dev.pando.bench.restart;

import com.zaxxer.hikari.HikariDataSource;
import dev.pando.Ask;
import dev.pando.Entity;
import dev.pando.Pando;
import dev.pando.bench.measure.CounterNode;
import dev.pando.core.Step;
import java.util.concurrent.atomic.LongAdder;

/// Counters as entities, with default options.
final class PandoEntities implements CounterNode {
    /// A JVM has one node.
    private static final LongAdder CREATED = new LongAdder();

    record Counter(String id) implements Entity<Counter.Increment, Long> {
        record Increment() implements Ask<Counter, Long> {}

        @Override
        public Long init() {
            CREATED.increment();
            return 0L;
        }

        @Override
        public Step<Long> handle(Increment increment, Long count) {
            return Step.reply(increment, count + 1, count + 1);
        }
    }

    private final HikariDataSource pool = new HikariDataSource();
    private final Pando pando;

    PandoEntities(String url) {
        pool.setJdbcUrl(url);
        pando = Pando.start(pool, Counter.class);
    }

    @Override
    public long increment(String id) {
        return pando.call(new Counter(id), new Counter.Increment(), CALL_TIMEOUT);
    }

    @Override
    public long created() {
        return CREATED.sum();
    }

    @Override
    public void close() {
        try (pool) {
            pando.close();
        }
    }
}
