package dev.pando.bench.durable;

import com.zaxxer.hikari.HikariDataSource;
import dev.pando.bench.durable.DurableReport.Database;
import dev.pando.bench.durable.DurableReport.Recovery;
import dev.pando.bench.durable.DurableReport.Speed;
import dev.pando.bench.measure.Memory;
import dev.pando.bench.pekko.PekkoStates;
import dev.pando.sql.SqlStateStore;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Callers that each change an account of their own, in one database: durable servers, Pekko's durable states, and
/// plain JDBC.
public final class DurableBench {

    private static final List<Integer> CALLERS = List.of(1, 64);
    private static final double NANOS = 1e9;

    private final String name;
    private final HikariDataSource source;
    private final String pekkoUrl;
    private final Duration time;
    private final int servers;
    private final Consumer<String> log;

    /// Measures one database.
    ///
    /// @param source of as many connections as there are callers
    /// @param pekkoUrl where Pekko creates its tables, some of which have the names of Pando's
    /// @param time how long each is measured, after as long for a warm-up
    /// @param servers how many are started again with their states
    public DurableBench(
            String name, HikariDataSource source, String pekkoUrl, Duration time, int servers, Consumer<String> log) {
        this.name = name;
        this.source = source;
        this.pekkoUrl = pekkoUrl;
        this.time = time;
        this.servers = servers;
        this.log = log;
    }

    /// Opens the accounts of one contender.
    @FunctionalInterface
    private interface Contender {
        Accounts open() throws SQLException;
    }

    /// Measures all.
    public Database run() throws SQLException, IOException, InterruptedException {
        SqlStateStore.migrate(source);
        PekkoStates.migrate(pekkoUrl);
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(PlainAccounts.CREATE);
        }
        Contender pando = () -> new PandoAccounts(source);
        Contender pekko = () -> new PekkoAccounts(new PekkoStates(pekkoUrl));
        List<Speed> speeds = new ArrayList<>();
        for (int callers : CALLERS) {
            speeds.add(new Speed(
                    callers,
                    perSecond("Pando", callers, pando),
                    perSecond("Pekko", callers, pekko),
                    perSecond("plain JDBC", callers, () -> new PlainAccounts(source))));
        }
        return new Database(name, speeds, recovery("Pando", pando), recovery("Pekko", pekko));
    }

    // ---- changes

    private double perSecond(String title, int callers, Contender contender) throws SQLException, InterruptedException {
        try (Accounts accounts = contender.open()) {
            List<Accounts.Account> open = new ArrayList<>();
            for (int i = 0; i < callers; i++) {
                open.add(accounts.open("of " + callers + "/" + i));
            }
            count(open);
            double perSecond = count(open) / (time.toNanos() / NANOS);
            log.accept("%s, %s, callers: %d, changes/s: %,.0f".formatted(name, title, callers, perSecond));
            return perSecond;
        }
    }

    /// How many changes there are in the time.
    private long count(List<Accounts.Account> accounts) throws InterruptedException {
        AtomicLong count = new AtomicLong();
        long end = System.nanoTime() + time.toNanos();
        together(accounts.size(), caller -> {
            while (System.nanoTime() - end < 0) {
                accounts.get(caller).deposit(1);
                count.incrementAndGet();
            }
        });
        return count.get();
    }

    @FunctionalInterface
    private interface Steps {
        void run(int caller) throws SQLException;
    }

    private void together(int callers, Steps steps) throws InterruptedException {
        AtomicReference<@Nullable Exception> failure = new AtomicReference<>();
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < callers; i++) {
            int caller = i;
            threads.add(Thread.ofVirtual().start(() -> {
                try {
                    steps.run(caller);
                } catch (SQLException | RuntimeException e) {
                    failure.set(e);
                }
            }));
        }
        for (Thread thread : threads) {
            thread.join();
        }
        Exception failed = failure.get();
        if (failed != null) {
            throw new IllegalStateException("a change has failed in " + name, failed);
        }
    }

    // ---- recovery

    private Recovery recovery(String title, Contender contender)
            throws SQLException, IOException, InterruptedException {
        try (Accounts accounts = contender.open()) {
            start(accounts, 1);
        }
        try (Accounts accounts = contender.open()) {
            long before = Memory.now().heap();
            long begun = System.nanoTime();
            start(accounts, 0);
            double seconds = (System.nanoTime() - begun) / NANOS;
            long bytes = (Memory.now().heap() - before) / servers;
            log.accept("%s, %s: %,d servers read their states in %.1f s, and take %,d bytes each"
                    .formatted(name, title, servers, seconds, bytes));
            return new Recovery(servers, seconds, bytes);
        }
    }

    /// Starts all servers, 64 at a time, and has each answer.
    private void start(Accounts accounts, long cents) throws InterruptedException {
        AtomicLong next = new AtomicLong();
        together(CALLERS.getLast(), _ -> {
            for (long id = next.getAndIncrement(); id < servers; id = next.getAndIncrement()) {
                if (accounts.open("recovered " + id).deposit(cents) != 1) {
                    throw new IllegalStateException("account " + id + " has lost its balance");
                }
            }
        });
    }
}
