package dev.pando.proof.simulate;

import dev.pando.EntityException;
import dev.pando.EntityException.Reason;
import dev.pando.Pando;
import dev.pando.core.Node;
import dev.pando.core.Pid;
import dev.pando.core.Self;
import dev.pando.proof.history.JsonHistory.Outcome;
import dev.pando.proof.simulate.BankAccount.Order;
import dev.pando.proof.simulate.BankAccount.Transfer;
import dev.pando.proof.simulate.BankAccount.Way;
import dev.pando.proof.simulate.BankHistory.Function;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// The clients of [SimulatedBank], one on each node. They use the default timeout, and never retry by themselves.
final class BankClients {

    static final List<String> ACCOUNTS = List.of("a", "b", "c", "d", "e", "f");

    private static final int PAUSE_MAX_MILLIS = 1_200;
    private static final int BURST_MAX = 5;
    private static final List<Way> WAYS = List.of(
            Way.TRANSFER,
            Way.TRANSFER,
            Way.TRANSFER,
            Way.TRANSFER_AND_STOP,
            Way.SCHEDULE,
            Way.SCHEDULE,
            Way.CANCEL,
            Way.RECEIPT,
            Way.CHARGE,
            Way.THROW);

    private final BankHistory history;
    private final List<Order> orders = new ArrayList<>();
    private final List<Order> keyed = new ArrayList<>();
    private final Map<Node, List<Order>> oneWay = new LinkedHashMap<>();
    private final Map<Pid, String> waiting = new LinkedHashMap<>();
    private final List<String> violations = new ArrayList<>();
    private boolean stopped;

    BankClients(BankHistory history) {
        this.history = history;
    }

    /// Runs in a process until [#stop].
    void run(Pando pando) {
        RandomGenerator random = Self.node().host().entropy().random();
        while (!stopped) {
            String account = account(random);
            // A burst makes requests share a commit.
            for (int left = random.nextInt(4) == 0 ? BURST_MAX : 1; left > 0; left--) {
                request(pando, account, random);
            }
            Self.sleep(Duration.ofMillis(random.nextInt(PAUSE_MAX_MILLIS)));
        }
    }

    /// Starts a read of each account, from a process.
    void readAll(Pando pando) {
        ACCOUNTS.forEach(account -> read(pando, account));
    }

    void stop() {
        stopped = true;
    }

    /// The request of each caller that has no answer yet.
    Map<Pid, String> waiting() {
        return waiting;
    }

    List<Order> orders() {
        return orders;
    }

    /// The orders that each run of a node has sent one way, in their order.
    Map<Node, List<Order>> oneWay() {
        return oneWay;
    }

    /// The calls that failed for another reason than a fault.
    List<String> violations() {
        return violations;
    }

    private void request(Pando pando, String account, RandomGenerator random) {
        int kind = random.nextInt(100);
        if (kind < 30) {
            read(pando, account);
        } else if (kind < 45) {
            Order order = order(account, random);
            var _ = history.invoke(Function.APPEND, account, order.number());
            pando.send(new BankAccount(account), order);
            oneWay.computeIfAbsent(Self.node(), _ -> new ArrayList<>()).add(order);
        } else if (kind < 60) {
            callOnce(pando, account, random);
        } else {
            Order order = order(account, random);
            call(Function.APPEND, account, order.number(), () -> pando.call(new BankAccount(account), order));
        }
    }

    private void read(Pando pando, String account) {
        call(Function.READ, account, 0, () -> pando.call(new BankAccount(account), new BankAccount.Read()));
    }

    /// Half of the calls repeat a recent one of any client.
    private void callOnce(Pando pando, String chosen, RandomGenerator random) {
        boolean repeats = !keyed.isEmpty() && random.nextBoolean();
        if (!repeats) {
            keyed.add(order(chosen, random));
        }
        Order order = keyed.get(keyed.size() - 1 - (repeats ? random.nextInt(Math.min(keyed.size(), 4)) : 0));
        String account = order.transfer().from();
        call(
                Function.APPEND_ONCE,
                account,
                order.number(),
                () -> pando.callOnce("key " + order.number(), new BankAccount(account), order));
    }

    private Order order(String account, RandomGenerator random) {
        Transfer transfer = new Transfer(orders.size() + 1, account, account(random), 1 + random.nextInt(100));
        int delayMillis = random.nextBoolean() ? random.nextInt(8_000) : random.nextInt(20);
        orders.add(new Order(WAYS.get(random.nextInt(WAYS.size())), transfer, Duration.ofMillis(delayMillis)));
        return orders.getLast();
    }

    /// The last accounts are the quietest.
    private static String account(RandomGenerator random) {
        int first = random.nextInt(ACCOUNTS.size());
        int second = random.nextInt(ACCOUNTS.size());
        return ACCOUNTS.get(Math.min(first, second));
    }

    private void call(Function function, String account, int number, Supplier<Object> request) {
        Self.spawn(() -> {
            BankHistory.Call call = history.invoke(function, account, number);
            waiting.put(Self.pid(), function + " " + number + " to " + account);
            try {
                call.end(Outcome.OK, request.get());
            } catch (EntityException e) {
                call.end(e.reason() == Reason.UNKNOWN_OUTCOME ? Outcome.INFO : Outcome.FAIL, null);
                boolean throwing = number > 0 && orders.get(number - 1).way() == Way.THROW;
                if (e.reason() == Reason.REJECTED || (e.reason() == Reason.FAILED && !throwing)) {
                    violations.add(waiting.get(Self.pid()) + " has failed: " + e.getMessage());
                }
            } finally {
                waiting.remove(Self.pid());
            }
        });
    }
}
