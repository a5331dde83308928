package dev.pando.cluster.internal.sessions;

import static dev.pando.tools.Failures.failsWith;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.cluster.Echo;
import dev.pando.cluster.NodeDown.Reason;
import dev.pando.cluster.Waits;
import dev.pando.cluster.spi.Refusal;
import dev.pando.core.ExitException;
import dev.pando.core.ExitReason;
import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import dev.pando.core.spi.Host;
import dev.pando.tools.Poll;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/// Two starts of one node: the later one takes the place of the earlier one.
class RestartedNodeTest extends SessionsFixture {

    @Test
    void aPidOfAnEarlierStartAddressesNobody() throws InterruptedException {
        Party a = join("a");
        Party first = join("b");
        BlockingQueue<Object> atA = notices(a);
        FaultyEngine.meet(a.engine(), first.engine());
        assertThat(a.sees(first)).isTrue();
        Pid old = first.node().start(new Echo(), ECHO);
        a.say(old, "x");
        first.node().close();
        // Its farewell may still be on the wire; a view without it would come first.
        assertThat(List.of(Waits.next(atA), Waits.next(atA))).containsExactly(first.up(), first.down(Reason.LEFT));

        Party second = join("b");
        second.node().start(new Echo(), ECHO);
        FaultyEngine.meet(a.engine(), second.engine());

        assertThat(Waits.next(atA)).isEqualTo(second.up());
        failsWith(ExitReason.NoProcess.class, () -> a.say(old, "y"));
        assertThat(a.node().call(ECHO.on(second.name()), new Echo.Say("z"))).isEqualTo("z0");
    }

    @Test
    void aLaterStartIsSeenEvenBeforeTheEarlierOneLeavesTheView() throws InterruptedException {
        Party a = join("a");
        BlockingQueue<Object> atA = notices(a);
        Puppet first = new Puppet("b@localhost", 1);
        Puppet second = new Puppet("b@localhost", 2);
        a.engine().sees(a.engine(), first.engine, second.engine);
        first.greets(a, 10);
        assertThat(Waits.next(atA)).isEqualTo(first.up());

        second.greets(a, 20);

        assertThat(List.of(Waits.next(atA), Waits.next(atA)))
                .containsExactly(first.down(Reason.RESTARTED), second.up());
        first.says(a, first.hello(1, 11));
        first.says(a, first.lastWord(11));
        Poll.until("the earlier start is refused", () -> a.cluster().refused(Refusal.SESSION) > 0);
        a.engine().sees(a.engine(), second.engine);
        assertThat(a.cluster().nodes()).containsExactly(NodeName.of("b"));
        assertThat(atA).isEmpty();
    }

    /// Two living nodes with one name: the later start wins, and the earlier one learns that it is cut off.
    @Test
    void aSessionEndsOnBothSidesWhenALaterStartTakesItsPlace() throws InterruptedException {
        connectTwo();
        BlockingQueue<Object> atB = notices(b);
        Pid echo = a.node().start(new Echo());
        BlockingQueue<Object> outcome = calling(b.node(), echo, new Echo.Ask());
        Puppet later = new Puppet("b@localhost", Long.MAX_VALUE);

        a.engine().sees(a.engine(), b.engine(), later.engine);
        later.greets(a, 20);

        assertThat(Waits.next(outcome)).isEqualTo(new ExitReason.NoConnection(a.name()));
        assertThat(Waits.next(atB)).isEqualTo(a.down(Reason.RENEWED));
        assertThat(b.cluster().nodes()).isEmpty();
    }

    /// Whoever is dropped and still sees the others would wait for answers that do not come.
    @Test
    void aNodeThatWasDroppedIsNotified() throws InterruptedException {
        connectTwo();
        BlockingQueue<Object> atB = notices(b);
        a.engine().sees(a.engine());

        a.engine().hearsStray(b.engine());

        assertThat(Waits.next(atB)).isEqualTo(a.down(Reason.RENEWED));
        assertThat(b.cluster().nodes()).isEmpty();
        FaultyEngine.meet(a.engine(), b.engine());
        assertThat(a.sees(b)).isTrue();
        assertThat(b.sees(a)).isTrue();
    }

    @Test
    void aNodeClosesWhenItMeetsALaterStartOfItself() {
        Party b = join("b");
        Pid child = b.node().start(new Echo());
        Puppet earlier = new Puppet("b@localhost", b.node().incarnation() - 1);
        Puppet later = new Puppet("b@localhost", b.node().incarnation() + 1);
        b.engine().sees(b.engine(), earlier.engine, later.engine);

        earlier.says(b, earlier.hello(1, 10));
        Poll.until("the earlier start is refused", () -> b.cluster().refused(Refusal.SESSION) > 0);
        assertThat(b.node().isClosed()).isFalse();

        later.says(b, later.hello(1, 20));
        Poll.until("it closes", () -> b.node().isClosed() && !b.node().isAlive(child));
    }

    /// As a machine that was stopped for so long that it was replaced.
    @Test
    void aNodeThatWasDroppedAndReplacedCloses() throws InterruptedException {
        connectTwo();
        Puppet later = new Puppet("b@localhost", b.node().incarnation() + 1);
        a.engine().sees(a.engine(), later.engine);
        later.greets(a, 20);
        Poll.until("the later start is there", () -> a.cluster().nodes().equals(List.of(b.name())));

        a.engine().hearsStray(b.engine());

        Poll.until("it closes", () -> b.node().isClosed());
    }

    /// As when the link between them is lost, and not those to a third.
    @Test
    void twoThatDoNotHearEachOtherKeepTheirSessionsWithAThird() throws InterruptedException {
        Party a = join("a");
        Party b = join("b");
        Party c = join("c");
        FaultyEngine.meet(a.engine(), b.engine(), c.engine());
        assertThat(a.sees(b, c) && b.sees(a, c) && c.sees(a, b)).isTrue();
        BlockingQueue<Object> atA = notices(a);
        Pid echo = c.node().start(new Echo());
        BlockingQueue<Object> outcome = calling(b.node(), echo, new Echo.Ask());
        Poll.until("the call is there", () -> c.node().call(echo, new Echo.Asked()) == 1);

        b.engine().to(c.engine()).cut(true);
        c.engine().to(b.engine()).cut(true);
        b.engine().sees(a.engine(), b.engine());
        c.engine().sees(a.engine(), c.engine());

        assertThat(Waits.next(outcome)).isEqualTo(new ExitReason.NoConnection(c.name()));
        assertThat(b.sees(a) && c.sees(a)).isTrue();
        b.engine().to(c.engine()).cut(false);
        c.engine().to(b.engine()).cut(false);
        FaultyEngine.meet(a.engine(), b.engine(), c.engine());
        assertThat(b.sees(a, c) && c.sees(a, b)).isTrue();
        assertThat(atA).isEmpty();
    }

    /// The end of the earlier session is held up in the middle; the later one waits for it.
    @Test
    void anEarlierStartIsDownBeforeALaterOneIsUp() throws InterruptedException {
        CountDownLatch ending = new CountDownLatch(1);
        CountDownLatch goOn = new CountDownLatch(1);
        AtomicReference<Optional<Thread>> caller = new AtomicReference<>(Optional.empty());
        Host host = HookedScheduler.jvm()
                .unparking(thread -> {
                    if (caller.get().filter(thread::equals).isPresent()) {
                        ending.countDown();
                        assertThat(uninterrupted(goOn)).isTrue();
                    }
                })
                .host();
        Party a = join("a", host);
        BlockingQueue<Object> atA = notices(a);
        Puppet first = new Puppet("b@localhost", 1);
        Puppet second = new Puppet("b@localhost", 2);
        a.engine().sees(a.engine(), first.engine, second.engine);
        first.greets(a, 10);
        assertThat(Waits.next(atA)).isEqualTo(first.up());
        BlockingQueue<Object> outcome = new LinkedBlockingQueue<>();
        caller.set(Optional.of(Thread.ofVirtual().start(() -> {
            try {
                outcome.add(a.node().call(ECHO.on(NodeName.of("b")), new Echo.Ask(), Waits.DEADLINE));
            } catch (ExitException e) {
                outcome.add(e.reason());
            }
        })));
        first.hears(SessionFrame.Data.class);

        Thread view = Thread.ofVirtual().start(() -> a.engine().sees(a.engine(), second.engine));
        Waits.until(ending);
        second.says(a, second.hello(1, 20));
        second.says(a, second.lastWord(20));

        assertThat(Optional.ofNullable(atA.poll(SOON.toMillis(), TimeUnit.MILLISECONDS)))
                .as("a notice while the session ends")
                .isEmpty();
        goOn.countDown();
        assertThat(List.of(Waits.next(atA), Waits.next(atA)))
                .containsExactly(first.down(Reason.UNREACHABLE), second.up());
        assertThat(Waits.next(outcome)).isEqualTo(new ExitReason.NoConnection(NodeName.of("b")));
        Waits.end(view);
    }
}
