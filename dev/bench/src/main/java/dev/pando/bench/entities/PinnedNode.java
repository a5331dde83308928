package dev.pando.bench.entities;

import dev.pando.Ask;
import dev.pando.Entity;
import dev.pando.bench.child.MeasuredJvm;
import dev.pando.bench.child.Role;
import dev.pando.bench.measure.Callers;
import dev.pando.bench.measure.ProcessorTime;
import dev.pando.bench.measure.Throughput;
import dev.pando.bench.measure.Waits;
import dev.pando.bench.measure.WarmUp;
import dev.pando.core.Step;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/// One node of [ScaleOut], with its share of the callers. It prints its share of the result.
record PinnedNode(String url, int index, int nodes, long warmUpSeconds, long seconds) implements Role {

    static final Duration BUSY_TIME = Duration.ofMillis(5);

    private static final int CALLERS = 96;
    private static final int ACCOUNTS_PER_CALLER = 10;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    /// An account whose handler occupies its processor.
    record BusyAccount(String id) implements Entity<BusyAccount.AddCent, Long> {

        /// A longer gap between two readings of the clock means that another thread had the processor.
        private static final long PREEMPTED_NANOS = 10_000;

        record AddCent() implements Ask<BusyAccount, Long> {}

        @Override
        public Long init() {
            return 0L;
        }

        @Override
        public Step<Long> handle(AddCent add, Long balance) {
            long left = BUSY_TIME.toNanos();
            long last = System.nanoTime();
            while (left > 0) {
                long now = System.nanoTime();
                left -= Math.min(now - last, PREEMPTED_NANOS);
                last = now;
            }
            return Step.reply(add, balance + 1, balance + 1);
        }
    }

    @Override
    public void run() throws IOException, InterruptedException, SQLException {
        try (PandoNode node = new PandoNode(url)) {
            Optional<ProcessHandle> postgres;
            try (Connection connection = DriverManager.getConnection(url)) {
                // The nodes' times are added up, so only one counts the database.
                postgres = ProcessorTime.postgres(connection).filter(_ -> index == 0);
            }
            WarmUp.Work quick = load(id -> node.deposit(id, 1));
            WarmUp.Work busy =
                    load(id -> node.pando().call(new BusyAccount(id), new BusyAccount.AddCent(), Waits.LIMIT));
            var _ = node.awaitBalance(nodes);
            awaitOthers(node, "start");
            Optional<Double> firstMinute = WarmUp.run(Duration.ofSeconds(warmUpSeconds), quick);
            Throughput ofQuick = measure(quick, firstMinute, postgres);
            // Activates the accounts, and lets the compilers adapt to a second kind.
            var _ = busy.perSecond(Duration.ofSeconds(seconds));
            MeasuredJvm.print(new ScaleOut(ofQuick, measure(busy, Optional.empty(), postgres)));
            awaitOthers(node, "end");
        }
    }

    /// Each caller adds a cent to each of its accounts in turn, wherever they run.
    private WarmUp.Work load(ToLongFunction<String> addCent) {
        Callers callers = new Callers(CALLERS / nodes);
        long[] calls = new long[callers.count()];
        return time -> callers.perSecond(time, caller -> {
            long call = calls[caller]++;
            String account = index + "/" + caller + "/" + (call % ACCOUNTS_PER_CALLER);
            Waits.check("a balance", call / ACCOUNTS_PER_CALLER + 1, addCent.applyAsLong(account));
        });
    }

    private Throughput measure(WarmUp.Work work, Optional<Double> firstMinute, Optional<ProcessHandle> postgres)
            throws IOException, InterruptedException {
        List<ProcessHandle> jvm = List.of(ProcessHandle.current());
        ProcessorTime before = ProcessorTime.of(jvm, postgres);
        long start = System.nanoTime();
        double rate = work.perSecond(Duration.ofSeconds(seconds));
        double calls = rate * (System.nanoTime() - start) / 1e9;
        return new Throughput(rate, firstMinute, ProcessorTime.of(jvm, postgres).since(before, calls));
    }

    /// An account counts the nodes that have arrived.
    private void awaitOthers(PandoNode node, String barrier) throws InterruptedException {
        for (long arrived = node.deposit(barrier, 1); arrived < nodes; arrived = node.deposit(barrier, 0)) {
            Thread.sleep(POLL_INTERVAL);
        }
    }
}
