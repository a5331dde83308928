package dev.pando.proof.chaos.entities;

import dev.pando.proof.chaos.entities.Account.Journal;
import dev.pando.proof.chaos.entities.Answer.Status;
import dev.pando.proof.chaos.testbed.Times;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/// Sends orders to the nodes, and records the history.
///
/// The load is open: orders come at a fixed rate, whether or not earlier ones have their answers. Clients that waited
/// would all soon wait for an unavailable account, and leave a fault untested.
///
/// The orders go to a window of accounts that moves on by one each second. So journals stay short, and a long run
/// starts and passivates entities all the time.
final class Clients implements AutoCloseable {

    /// How long an account may take to answer when no fault keeps it from that.
    static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(60);

    private static final int WINDOW = 64;
    private static final int TIMED_CALLS = 200;
    private static final int CENTS_MAX = 100_000;
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(100);

    /// Longer than a fault and the recovery from it.
    private static final Duration IDEMPOTENT_TIMEOUT = Duration.ofMinutes(2);

    private static final List<Order.Type> MIX = List.of(
            Order.Type.DEPOSIT,
            Order.Type.DEPOSIT_ONCE,
            Order.Type.TRANSFER,
            Order.Type.TRANSFER,
            Order.Type.HOLD,
            Order.Type.REDEEM,
            Order.Type.PAY,
            Order.Type.PAY_ROLLED_BACK,
            Order.Type.READ,
            Order.Type.READ,
            Order.Type.READ,
            Order.Type.READ);

    private final Deployment deployment;
    private final long origin = System.nanoTime();
    private final AtomicLong orders = new AtomicLong();
    private final Queue<Exchange> history = new ConcurrentLinkedQueue<>();
    private final Queue<String> violations = new ConcurrentLinkedQueue<>();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private volatile int firstAccount;
    private volatile boolean stopped;

    Clients(Deployment deployment) {
        this.deployment = deployment;
    }

    /// The time of the history, in nanoseconds.
    long now() {
        return System.nanoTime() - origin;
    }

    void start(long seed, int perSecond) {
        threads.execute(() -> generate(new SplittableRandom(seed), perSecond));
    }

    private void generate(SplittableRandom random, int perSecond) {
        long begun = now();
        // The executor cannot be closed while it still has to take tasks, so the orders have one of their own.
        try (ExecutorService senders = Executors.newVirtualThreadPerTaskExecutor()) {
            for (long sent = 0; !stopped; sent++) {
                sleep(Duration.ofNanos(begun + TimeUnit.SECONDS.toNanos(sent) / perSecond - now()));
                firstAccount = (int) (sent / perSecond);
                if (sent % perSecond == 0) {
                    deadlockingPair(random).forEach(order -> senders.execute(() -> send(order, anyNode())));
                }
                Order.Type drawn = MIX.get(random.nextInt(MIX.size()));
                int account = firstAccount + random.nextInt(WINDOW);
                Order.Type type =
                        drawn == Order.Type.REDEEM && !new Account(account).writes() ? Order.Type.DEPOSIT : drawn;
                int to = type == Order.Type.TRANSFER ? firstAccount + random.nextInt(WINDOW) : account;
                Order order = new Order(orders.incrementAndGet(), type, account, 1 + random.nextInt(CENTS_MAX), to);
                senders.execute(
                        type == Order.Type.DEPOSIT_ONCE ? () -> sendIdempotent(order) : () -> send(order, anyNode()));
            }
        }
    }

    /// See [Tables#addToBothTotals].
    private List<Order> deadlockingPair(SplittableRandom random) {
        int[] accounts = random.ints(firstAccount, firstAccount + WINDOW)
                .filter(account -> new Account(account).writes())
                .distinct()
                .limit(2)
                .toArray();
        int cents = 2 * random.nextInt(1, CENTS_MAX / 2);
        return IntStream.range(0, 2)
                .mapToObj(i ->
                        new Order(orders.incrementAndGet(), Order.Type.DEADLOCK, accounts[i], cents + i, accounts[i]))
                .toList();
    }

    private int anyNode() {
        List<Integer> nodes = deployment.serving();
        return nodes.get(ThreadLocalRandom.current().nextInt(nodes.size()));
    }

    private Answer send(Order order, int node) {
        long invoked = now();
        Answer answer = attempt(order, node);
        history.add(new Exchange(order, node, answer, invoked, now()));
        return answer;
    }

    /// Repeats an order on any node until it is confirmed, and then once more, which must have the same answer.
    private void sendIdempotent(Order order) {
        long invoked = now();
        int node = anyNode();
        Answer answer = attempt(order, node);
        while (!answer.isConfirmed() && !stopped && now() - invoked < IDEMPOTENT_TIMEOUT.toNanos()) {
            sleep(RETRY_INTERVAL);
            answer = attempt(order, anyNode());
        }
        if (!answer.isConfirmed()) {
            // An earlier attempt may have taken effect, whatever the last one says.
            history.add(new Exchange(order, node, Answer.failed(Status.UNKNOWN, answer.error()), invoked, now()));
            return;
        }
        Exchange exchange = new Exchange(order, node, answer, invoked, now());
        history.add(exchange);
        sleep(Duration.ofMillis(order.cents() % Account.HOLD_MILLIS_MAX));
        Answer again = attempt(order, anyNode());
        if (again.isConfirmed() && !again.equals(answer)) {
            violations.add(exchange + " has another answer when it is repeated: "
                    + again.receipt().orElseThrow());
        }
    }

    private Answer attempt(Order order, int node) {
        Answer answer = deployment.node(node).attempt(order);
        if (answer.status() == Status.UNEXPECTED) {
            violations.add(order + " has failed on node" + node + ": " + answer.error());
        }
        return answer;
    }

    /// Reads each account of the window through each of these nodes, and describes the reads that get no answer within
    /// [#RECOVERY_TIMEOUT].
    List<String> awaitAnswers(List<Integer> nodes) {
        Queue<String> silent = new ConcurrentLinkedQueue<>();
        int first = firstAccount;
        try (ExecutorService readers = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int node : nodes) {
                IntStream.range(first, first + WINDOW)
                        .forEach(account -> readers.execute(() -> read(Order.Type.READ, account, node, silent)));
            }
        }
        return List.copyOf(silent);
    }

    /// The times of deposits to one account, one after the other, through the node that needs longest for them. Without
    /// connections, that node is not the account's own.
    Times timeRemoteCalls() {
        int account = new Account(firstAccount).writes() ? firstAccount + 1 : firstAccount;
        return deployment.serving().stream()
                .map(node -> Times.of(IntStream.range(0, TIMED_CALLS)
                        .mapToObj(_ -> timeDeposit(account, node))
                        .toList()))
                .max(Comparator.comparingDouble(times -> times.median().orElseThrow()))
                .orElseThrow();
    }

    private double timeDeposit(int account, int node) {
        long begun = now();
        var _ = send(new Order(orders.incrementAndGet(), Order.Type.DEPOSIT, account, 1, account), node);
        return Times.millis(now() - begun);
    }

    /// How many accounts may have had orders.
    int accounts() {
        return firstAccount + WINDOW;
    }

    /// Reads the journals of all [#accounts]. One that does not answer is a violation.
    Map<Integer, Journal> journals() {
        Map<Integer, Journal> journals = new ConcurrentHashMap<>();
        try (ExecutorService readers = Executors.newVirtualThreadPerTaskExecutor()) {
            IntStream.range(0, accounts())
                    .forEach(account ->
                            readers.execute(() -> read(Order.Type.READ_JOURNAL, account, anyNode(), violations)
                                    .journal()
                                    .ifPresent(journal -> journals.put(account, journal))));
        }
        return journals;
    }

    private Answer read(Order.Type type, int account, int node, Collection<String> silent) {
        long begun = now();
        while (true) {
            Answer answer = send(new Order(orders.incrementAndGet(), type, account, 0, account), node);
            if (answer.isConfirmed()) {
                return answer;
            }
            if (now() - begun > RECOVERY_TIMEOUT.toNanos()) {
                silent.add("account %s does not answer through node%s within %s s: %s"
                        .formatted(account, node, RECOVERY_TIMEOUT.toSeconds(), answer.error()));
                return answer;
            }
            sleep(RETRY_INTERVAL);
        }
    }

    private static void sleep(Duration time) {
        try {
            Thread.sleep(time);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("a client was interrupted", e);
        }
    }

    /// The operations that have ended.
    List<Exchange> history() {
        return new ArrayList<>(history);
    }

    /// The violations that need no journal to be seen.
    List<String> violations() {
        return List.copyOf(violations);
    }

    /// Ends the load, and waits for the answers of its last orders.
    void stop() {
        stopped = true;
        threads.close();
    }

    /// Ends the load without waiting.
    @Override
    public void close() {
        stopped = true;
    }
}
