package dev.pando.cluster.internal.sessions;

import static dev.pando.tools.Failures.failsWith;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.pando.cluster.Echo;
import dev.pando.cluster.Waits;
import dev.pando.core.ExitReason;
import dev.pando.core.MultiReply;
import dev.pando.core.Pid;
import dev.pando.core.Self;
import dev.pando.tools.Poll;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A member that reads nothing holds up nobody but those who send to it.
@Tag("slow")
class HungMemberTest extends SessionsFixture {

    /// A process of `a` that sends to a hung `b` until it is held up.
    private static void flood(Party a, Party b) {
        a.engine().to(b.engine()).hang(true);
        a.node().spawn(() -> {
            while (true) {
                Self.send(EARS.on(b.name()), "flood");
            }
        });
        Poll.until("the flood is held up", () -> a.cluster().peers().getFirst().sendersWaiting() == 1);
    }

    @Test
    void aHungMemberDelaysNobodyElse() throws InterruptedException {
        Party a = join("a");
        Party b = join("b");
        Party c = join("c");
        FaultyEngine.meet(a.engine(), b.engine(), c.engine());
        assertThat(a.sees(b, c)).isTrue();
        assertThat(b.sees(a, c)).isTrue();
        Pid echo = b.node().start(new Echo());
        AtomicLong sent = new AtomicLong();
        CountDownLatch flooded = new CountDownLatch(1);
        a.engine().to(c.engine()).hang(true);
        a.node().spawn(() -> {
            for (int i = 0; i < 6000; i++) {
                Self.send(EARS.on(c.name()), i);
                sent.incrementAndGet();
            }
            flooded.countDown();
        });
        Poll.until("the queue to c is full", () -> sent.get() >= 4096);

        assertThat(a.say(echo, "x")).isEqualTo("x0");
        Party d = join("d");
        FaultyEngine.meet(a.engine(), b.engine(), c.engine(), d.engine());
        assertThat(a.cluster().awaitMembers(4, Waits.DEADLINE)).isTrue();
        assertThat(a.say(d.node().start(new Echo()), "y")).isEqualTo("y0");
        assertThat(flooded.getCount()).as("flood still held").isEqualTo(1);

        a.engine().sees(a.engine(), b.engine(), d.engine());
        Waits.until(flooded);
        assertThat(a.say(echo, "z")).isEqualTo("z1");
    }

    @Test
    void aCallToAHungMemberEndsAtItsTimeout() throws InterruptedException {
        connectTwo();
        Pid echo = b.node().start(new Echo());
        flood(a, b);
        long begun = System.nanoTime();

        assertThat(a.cluster().ping(b.name(), SOON)).isFalse();
        assertThat(List.<Runnable>of(
                        () -> a.node().call(echo, new Echo.Say("x"), SOON),
                        () -> a.cluster().call(b.name(), new Sum(1, 2), SOON),
                        () -> a.node().spawn(b.name(), new Echo(), SOON)))
                .allSatisfy(ask -> failsWith(new ExitReason.Timeout(SOON), ask::run));
        assertThat(Duration.ofNanos(System.nanoTime() - begun)).isLessThan(Duration.ofSeconds(3));
        assertThat(a.cluster().peers().getFirst().sendersWaiting()).isEqualTo(1);
    }

    @Test
    void aHungMemberKeepsNoneOfTheOthersWaitingWhenAllAreAsked() throws InterruptedException {
        Party a = join("a");
        Party b = join("b");
        Party c = join("c");
        FaultyEngine.meet(a.engine(), b.engine(), c.engine());
        assertThat(a.sees(b, c)).isTrue();
        assertThat(c.sees(a, b)).isTrue();
        Pid hung = b.node().start(new Echo());
        Pid fine = c.node().start(new Echo());
        flood(a, b);

        MultiReply<String> replies = a.node().multiCall(List.of(hung, fine), new Echo.Say("x"), SOON);

        assertThat(replies.replies()).containsExactly(entry(fine, "x0"));
        assertThat(replies.failures()).containsExactly(entry(hung, new ExitReason.Timeout(SOON)));
    }

    @Test
    void aNodeLeavesAHungMemberBehind() throws InterruptedException {
        Queue<Thread> started = new ConcurrentLinkedQueue<>();
        Party a = join("a", HookedScheduler.jvm().started(started::add).host());
        Party b = join("b");
        FaultyEngine.meet(a.engine(), b.engine());
        assertThat(a.sees(b)).isTrue();
        a.engine().to(b.engine()).hang(true);
        BlockingQueue<Object> outcome = calling(a.node(), b.node().start(new Echo()), new Echo.Ask());
        Poll.until("the sender hangs", a.engine().to(b.engine())::isHolding);

        a.node().close();

        assertThat(Waits.next(outcome)).isEqualTo(new ExitReason.NoConnection(b.name()));
        for (Thread thread : started) {
            Waits.end(thread);
        }
    }
}
