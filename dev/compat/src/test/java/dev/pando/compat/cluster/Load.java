package dev.pando.compat.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.compat.Waits;
import dev.pando.core.ExitException;
import dev.pando.core.Node;
import dev.pando.core.NodeName;
import dev.pando.horde.Router;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/// Has tills take amounts, each once: from this node, and by way of the desk of each member.
final class Load {

    private static final int TILLS = 48;
    private static final int DIRECT = 2;
    /// Leaves the processors to the nodes that start.
    private static final long PAUSE_NANOS = 5_000_000;

    private final Shop shop;
    private final Node node;
    private final List<String> tills =
            IntStream.range(0, TILLS).mapToObj(i -> "till-" + i).toList();
    private final AtomicInteger amounts = new AtomicInteger();
    private final AtomicBoolean over = new AtomicBoolean();
    private final Set<Integer> answered = ConcurrentHashMap.newKeySet();
    /// Sent through a node that stopped before it had answered.
    private final Set<Integer> unsure = ConcurrentHashMap.newKeySet();

    private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    private final List<Thread> callers = new ArrayList<>();

    Load(Shop shop) {
        this.shop = shop;
        this.node = shop.cluster().node();
    }

    void begin() {
        for (int i = 0; i < DIRECT; i++) {
            Router<String> router = shop.router();
            go(amount -> {
                router.call(till(amount), new Till.Take(amount), Waits.LIMIT);
                answered.add(amount);
            });
        }
        Shop.MEMBERS.stream().map(NodeName::of).forEach(member -> go(amount -> pass(member, amount)));
    }

    private interface Caller {
        void send(int amount);
    }

    private void go(Caller caller) {
        callers.add(Thread.ofVirtual().start(() -> {
            try {
                while (!over.get()) {
                    caller.send(amounts.incrementAndGet());
                    LockSupport.parkNanos(PAUSE_NANOS);
                }
            } catch (RuntimeException | Error e) {
                failures.add(e);
            }
        }));
    }

    private String till(int amount) {
        return tills.get(amount % TILLS);
    }

    private void pass(NodeName member, int amount) {
        try {
            boolean passed = node.call(Desk.NAME.on(member), new Desk.Pass(till(amount), amount), Waits.LIMIT);
            (passed ? answered : unsure).add(amount);
        } catch (ExitException e) {
            unsure.add(amount);
            // It is being replaced.
            shop.cluster().connect(member, Waits.LIMIT);
        }
    }

    /// Returns once so many more requests have been answered.
    void awaitMore(int more) {
        int now = answered.size();
        Waits.until("more answers", () -> {
            assertThat(failures).isEmpty();
            return answered.size() >= now + more;
        });
    }

    void end() {
        over.set(true);
    }

    /// Ends the calls. Each request that was answered has to be in the book and in the state of a till once, any other
    /// at most once.
    void requireAllOnce() throws InterruptedException {
        end();
        for (Thread caller : callers) {
            assertThat(caller.join(Waits.LIMIT)).isTrue();
        }
        assertThat(failures).isEmpty();
        Router<String> router = shop.router();
        List<Integer> held = tills.stream()
                .flatMap(till -> router.call(till, new Till.Take(0), Waits.LIMIT).all().stream())
                .toList();
        List<Integer> entered =
                node.call(Till.Book.NAME, new Till.Book.Enter(0)).all();
        for (List<Integer> all : List.of(entered, held)) {
            assertThat(all).doesNotHaveDuplicates();
            Set<Integer> once = new HashSet<>(all);
            assertThat(answered).as("answered").allMatch(once::contains);
            assertThat(once).as("taken").allMatch(amount -> answered.contains(amount) || unsure.contains(amount));
        }
    }
}
