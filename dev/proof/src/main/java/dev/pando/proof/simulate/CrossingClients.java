package dev.pando.proof.simulate;

import dev.pando.core.ExitException;
import dev.pando.core.ExitReason;
import dev.pando.core.Node;
import dev.pando.core.Pid;
import dev.pando.core.Self;
import dev.pando.horde.Router;
import dev.pando.proof.simulate.CrossingAccount.Way;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/// The clients of [SimulatedCrossing], one on each node. They use nothing but a router, and never retry by themselves.
final class CrossingClients {

    /// Longer than all faults together, so each request has to be answered.
    static final Duration TIMEOUT = Duration.ofMinutes(4);

    private static final int ACCOUNTS = 6;
    private static final int PAUSE_MAX_MILLIS = 1_200;

    /// One more than a child may crash.
    private static final int BAD_BURST = 4;

    private final List<CrossingBooks> books = IntStream.range(0, ACCOUNTS)
            .mapToObj(index -> new CrossingBooks(CrossingAccount.id(index)))
            .toList();
    private final Map<Pid, String> waiting = new LinkedHashMap<>();
    private final List<Keyed> keyed = new ArrayList<>();
    private int numbers;
    private boolean stopped;

    /// A request with an idempotency key, which any client may repeat.
    private record Keyed(CrossingBooks account, CrossingAccount.Enter request) {}

    List<CrossingBooks> books() {
        return books;
    }

    void start(Node node, Router<String> router) {
        node.spawn(() -> {
            RandomGenerator random = node.host().entropy().random();
            while (!stopped) {
                send(router, random);
                Self.sleep(Duration.ofMillis(random.nextInt(PAUSE_MAX_MILLIS)));
            }
        });
    }

    void stop() {
        stopped = true;
    }

    /// The request of each caller that has no answer yet.
    Map<Pid, String> waiting() {
        return waiting;
    }

    private void send(Router<String> router, RandomGenerator random) {
        // The last accounts are so quiet that they are passivated between their requests.
        int drawn = random.nextInt(ACCOUNTS);
        CrossingBooks account = books.get(Math.min(drawn, random.nextInt(ACCOUNTS)));
        int kind = random.nextInt(100);
        if (kind < 20) {
            read(router, account);
        } else if (kind < 35) {
            account.cast(Self.node(), ++numbers);
            router.cast(account.id(), new CrossingAccount.Drop(numbers));
        } else if (kind < 50) {
            callOnce(router, account, random);
        } else if (kind < 98) {
            Way way = List.of(Way.REPLY, Way.WORKER, Way.TIMER).get(random.nextInt(3));
            call(router, account, request(account, way, random));
        } else {
            IntStream.range(0, BAD_BURST).forEach(_ -> call(router, account, request(account, Way.THROW, random)));
        }
    }

    private CrossingAccount.Enter request(CrossingBooks account, Way way, RandomGenerator random) {
        account.called(++numbers, way);
        int delayMillis = random.nextInt(4) == 0 ? random.nextInt(8_000) : random.nextInt(5);
        return new CrossingAccount.Enter(numbers, way, Duration.ofMillis(delayMillis));
    }

    private void call(Router<String> router, CrossingBooks account, CrossingAccount.Enter request) {
        ask(account, request.toString(), () -> {
            try {
                account.answered(request.number(), router.call(account.id(), request, TIMEOUT));
            } catch (ExitException e) {
                if (request.way() != Way.THROW || !(e.reason() instanceof ExitReason.Crash)) {
                    throw e;
                }
            }
        });
    }

    private void callOnce(Router<String> router, CrossingBooks chosen, RandomGenerator random) {
        boolean repeats = !keyed.isEmpty() && random.nextBoolean();
        if (!repeats) {
            keyed.add(new Keyed(chosen, request(chosen, Way.REPLY, random)));
        }
        Keyed one = repeats ? keyed.get(random.nextInt(keyed.size())) : keyed.getLast();
        int number = one.request().number();
        ask(
                one.account(),
                one.request().toString(),
                () -> one.account()
                        .answered(
                                number,
                                router.callOnce("key " + number, one.account().id(), one.request(), TIMEOUT)));
    }

    private void read(Router<String> router, CrossingBooks account) {
        int lengthMin = account.confirmedLength();
        ask(
                account,
                "a read",
                () -> account.read(router.call(account.id(), new CrossingAccount.Read(), TIMEOUT), lengthMin));
    }

    private void ask(CrossingBooks account, String request, Runnable call) {
        Pid caller = Self.spawn(() -> {
            try {
                call.run();
            } catch (ExitException e) {
                // Its own node may have ended.
                Self.checkpoint();
                if (!Self.node().isClosed()) {
                    account.failed(request, e.reason());
                }
            } finally {
                waiting.remove(Self.pid());
            }
        });
        waiting.put(caller, request + " to " + account.id());
    }
}
