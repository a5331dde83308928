package dev.pando.cluster.internal.sessions;

import static dev.pando.tools.Failures.failsWith;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pando.cluster.Echo;
import dev.pando.cluster.NodeDown.Reason;
import dev.pando.cluster.NodeUp;
import dev.pando.cluster.Waits;
import dev.pando.cluster.spi.Refusal;
import dev.pando.core.Down;
import dev.pando.core.Exit;
import dev.pando.core.ExitReason;
import dev.pando.core.Node;
import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import dev.pando.core.ProcessBody;
import dev.pando.core.Self;
import dev.pando.core.spi.Host;
import dev.pando.core.wire.Feature;
import dev.pando.tools.Poll;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;

/// How sessions begin and end, and what becomes of signals, calls, links and monitors then.
class SessionLifecycleTest extends SessionsFixture {

    /// What `b` does when only it has lost `a` for a moment.
    private static void blink(Party b, Party a) {
        b.engine().sees(b.engine());
        b.engine().sees(a.engine(), b.engine());
    }

    // ---- sessions begin and end

    @Test
    void membersThatSeeEachOtherReachEachOthersProcesses() throws InterruptedException {
        connectTwo();
        Pid echo = b.node().start(new Echo(), ECHO);

        assertThat(a.say(echo, "x")).isEqualTo("x0");
        assertThat(a.node().call(ECHO.on(b.name()), new Echo.Say("y"))).isEqualTo("y1");
        assertThat(b.say(echo, "z")).isEqualTo("z2");
    }

    @Test
    void viewsThatComeAtDifferentTimesMakeOneSession() throws InterruptedException {
        Party a = join("a");
        Party b = join("b");
        BlockingQueue<Object> atA = notices(a);

        a.engine().sees(a.engine(), b.engine());
        Poll.until("b heard of a too early", () -> b.cluster().refused(Refusal.STRANGER) > 0);
        b.engine().sees(a.engine(), b.engine());

        assertThat(a.sees(b)).isTrue();
        assertThat(b.sees(a)).isTrue();
        assertThat(Waits.next(atA)).isEqualTo(b.up());
        assertThat(atA).isEmpty();
    }

    @Test
    void aNodeIsUpBeforeItsFirstSignalAndDownAfterItsLast() throws InterruptedException {
        Party a = join("a");
        Party b = join("b");
        BlockingQueue<Object> atB = new LinkedBlockingQueue<>();
        ProcessBody ears = () -> forward(atB);
        b.cluster().monitorNodes(b.node().start(ears, EARS));
        a.cluster().monitorNodes(a.node().spawn(() -> {
            while (true) {
                Self.receive(NodeUp.class);
                Self.send(EARS.on(b.name()), "first");
            }
        }));

        for (int i = 0; i < 10; i++) {
            FaultyEngine.meet(a.engine(), b.engine());
            assertThat(Waits.next(atB)).isEqualTo(a.up());
            assertThat(Waits.next(atB)).isEqualTo("first");
            b.engine().sees(b.engine());
            assertThat(Waits.next(atB)).isEqualTo(a.down(Reason.UNREACHABLE));
            a.engine().sees(a.engine());
        }
    }

    @Test
    void subscribersHearEachNodeComeAndGoInTurn() throws InterruptedException {
        Party a = join("a");
        Party b = join("b");
        BlockingQueue<Object> first = notices(a);
        BlockingQueue<Object> second = notices(a);
        FaultyEngine.meet(a.engine(), b.engine());
        assertThat(Waits.next(first)).isEqualTo(b.up());
        assertThat(Waits.next(second)).isEqualTo(b.up());

        blink(b, a);

        assertThat(List.of(Waits.next(first), Waits.next(first))).containsExactly(b.down(Reason.RENEWED), b.up());
        assertThat(List.of(Waits.next(second), Waits.next(second))).containsExactly(b.down(Reason.RENEWED), b.up());
        assertThat(a.sees(b)).isTrue();
        assertThat(first).isEmpty();
    }

    @Test
    void anEndedSubscriptionGetsNoMoreNotices() throws InterruptedException {
        connectTwo();
        BlockingQueue<Object> heard = new LinkedBlockingQueue<>();
        Pid subscriber = forwarder(a.node(), heard, () -> {});
        BlockingQueue<Object> other = notices(a);
        a.cluster().monitorNodes(subscriber);
        a.cluster().demonitorNodes(subscriber);

        blink(b, a);

        assertThat(List.of(Waits.next(other), Waits.next(other))).containsExactly(b.down(Reason.RENEWED), b.up());
        assertThat(heard).isEmpty();
    }

    @Test
    void aSubscriberThatHasEndedIsForgottenWithoutAnyNotice() throws InterruptedException {
        Node node = node("a", Host.jvm());
        Sessions sessions =
                new Sessions(node, Collections.emptySortedMap(), Feature.all(), 1000, FailureTimeouts.STANDARD);
        for (int i = 0; i < 10; i++) {
            Pid subscriber = forwarder(node, new LinkedBlockingQueue<>(), () -> {});
            sessions.subscribe(subscriber);
            node.exit(subscriber, ExitReason.killed());
            Poll.until("it has ended", () -> !node.isAlive(subscriber));
        }

        sessions.subscribe(forwarder(node, new LinkedBlockingQueue<>(), () -> {}));

        assertThat(sessions.subscribers()).isOne();
    }

    @Test
    void onlyAProcessOfThisNodeCanSubscribe() throws InterruptedException {
        connectTwo();
        Pid foreign = forwarder(b.node(), new LinkedBlockingQueue<>(), () -> {});

        assertThatThrownBy(() -> a.cluster().monitorNodes(foreign))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("b@localhost");
    }

    @Test
    void theNodesAreListedInOrderWithoutThisOne() {
        Party c = join("c");
        Party a = join("a");
        Party b = join("b");
        FaultyEngine.meet(b.engine(), c.engine(), a.engine());
        List.of(a, b, c)
                .forEach(party -> assertThat(party.cluster().awaitMembers(3, Waits.DEADLINE))
                        .isTrue());

        assertThat(b.cluster().nodes()).containsExactly(a.name(), c.name());
        assertThat(c.cluster().nodes()).containsExactly(a.name(), b.name());
        assertThat(List.of(a, b, c))
                .allSatisfy(party -> assertThat(party.cluster().coordinator()).contains(b.name()));
    }

    @Test
    void aWaitForMembersEndsWithTheLastOfThem() throws InterruptedException {
        Party a = join("a");
        Party b = join("b");
        Party c = join("c");
        BlockingQueue<Object> outcome = new LinkedBlockingQueue<>();
        Thread waiting = Thread.ofVirtual().start(() -> outcome.add(a.cluster().awaitMembers(3, Waits.DEADLINE)));

        FaultyEngine.meet(a.engine(), b.engine());
        assertThat(a.sees(b)).isTrue();
        assertThat(outcome).isEmpty();
        FaultyEngine.meet(a.engine(), b.engine(), c.engine());

        assertThat(Waits.next(outcome)).isEqualTo(true);
        Waits.end(waiting);
        assertThat(a.cluster().awaitMembers(4, SOON)).isFalse();
    }

    // ---- what crosses a session ends with it

    @Test
    void aCallEndsWithTheSessionThatOnlyTheOtherSideLost() throws InterruptedException {
        connectTwo();
        Pid echo = b.node().start(new Echo());
        BlockingQueue<Object> outcome = calling(a.node(), echo, new Echo.Ask());
        Poll.until("the call is there", () -> b.node().call(echo, new Echo.Asked()) == 1);

        blink(b, a);

        assertThat(Waits.next(outcome)).isEqualTo(new ExitReason.NoConnection(b.name()));
        assertThat(a.sees(b)).isTrue();
        assertThat(a.say(echo, "again ")).isEqualTo("again 0");
    }

    @Test
    void aCallWithoutASessionEndsAtOnce() {
        Party a = join("a");
        NodeName nobody = NodeName.of("nobody");

        failsWith(new ExitReason.NoConnection(nobody), () -> a.node().call(ECHO.on(nobody), new Echo.Say("x")));
    }

    @Test
    void aMonitorFiresOnceWhenTheSessionEnds() throws InterruptedException {
        connectTwo();
        Pid echo = b.node().start(new Echo());
        BlockingQueue<Object> heard = new LinkedBlockingQueue<>();
        Pid watcher = forwarder(a.node(), heard, () -> {
            Self.monitor(echo);
            assertThat(Self.call(echo, new Echo.Say("monitored "))).isEqualTo("monitored 0");
        });

        blink(b, a);
        assertThat(Waits.next(heard)).isInstanceOfSatisfying(Down.class, down -> {
            assertThat(down.target()).isEqualTo(echo);
            assertThat(down.reason()).isEqualTo(new ExitReason.NoConnection(b.name()));
        });

        assertThat(a.sees(b)).isTrue();
        assertThat(a.say(echo, "alive ")).isEqualTo("alive 1");
        b.node().stop(echo, Waits.DEADLINE);
        assertThat(a.node().call(b.node().start(new Echo()), new Echo.Say("later ")))
                .isEqualTo("later 0");
        a.node().send(watcher, "last");
        assertThat(Waits.next(heard)).isEqualTo("last");
    }

    @Test
    void aLinkBreaksOnceOnEachSideWhenTheSessionEnds() throws InterruptedException {
        connectTwo();
        BlockingQueue<Object> atB = new LinkedBlockingQueue<>();
        Pid there = forwarder(b.node(), atB, () -> {});
        Pid echo = b.node().start(new Echo());
        BlockingQueue<Object> atA = new LinkedBlockingQueue<>();
        Pid here = forwarder(a.node(), atA, () -> {
            Self.link(there);
            assertThat(Self.call(echo, new Echo.Say("linked "))).isEqualTo("linked 0");
        });

        blink(b, a);

        assertThat(Waits.next(atA)).isEqualTo(new Exit(there, new ExitReason.NoConnection(b.name())));
        assertThat(Waits.next(atB)).isEqualTo(new Exit(here, new ExitReason.NoConnection(a.name())));
        assertThat(a.sees(b)).isTrue();
        assertThat(b.sees(a)).isTrue();
        a.node().exit(here, ExitReason.killed());
        assertThat(a.say(echo, "later ")).isEqualTo("later 1");
        b.node().send(there, "last");
        assertThat(Waits.next(atB)).isEqualTo("last");
    }

    @Test
    void aLostFrameEndsTheSessionAndTheNextOneWorks() throws InterruptedException {
        connectTwo();
        BlockingQueue<Object> atA = notices(a);
        BlockingQueue<Object> atB = notices(b);
        Pid echo = b.node().start(new Echo());
        a.say(echo, "x");

        a.engine().to(b.engine()).lose(1);
        BlockingQueue<Object> lost = calling(a.node(), echo, new Echo.Say("lost"));
        Poll.until("the frame is lost", a.engine().to(b.engine())::hasLostAll);
        BlockingQueue<Object> next = calling(a.node(), echo, new Echo.Say("next"));

        assertThat(Waits.next(lost)).isEqualTo(new ExitReason.NoConnection(b.name()));
        assertThat(Waits.next(next)).isEqualTo(new ExitReason.NoConnection(b.name()));
        assertThat(List.of(Waits.next(atA), Waits.next(atA))).containsExactly(b.down(Reason.RENEWED), b.up());
        assertThat(List.of(Waits.next(atB), Waits.next(atB))).containsExactly(a.down(Reason.RENEWED), a.up());
        assertThat(a.say(echo, "y")).isEqualTo("y1");
    }

    @Test
    void aFrameThatCannotBeSentEndsTheSession() throws InterruptedException {
        connectTwo();
        BlockingQueue<Object> atA = notices(a);
        Pid echo = b.node().start(new Echo());
        a.say(echo, "x");

        a.engine().to(b.engine()).broken(true);
        BlockingQueue<Object> lost = calling(a.node(), echo, new Echo.Say("lost"));

        assertThat(Waits.next(lost)).isEqualTo(new ExitReason.NoConnection(b.name()));
        a.engine().to(b.engine()).broken(false);
        assertThat(List.of(Waits.next(atA), Waits.next(atA))).containsExactly(b.down(Reason.RENEWED), b.up());
        assertThat(a.say(echo, "y")).isEqualTo("y1");
    }

    @Test
    void aSenderThatMeetsAnErrorEndsTheSessionAndGoesOn() throws InterruptedException {
        connectTwo();
        BlockingQueue<Object> atA = notices(a);
        Pid echo = b.node().start(new Echo());
        a.say(echo, "x");

        a.engine().to(b.engine()).fail(new NoClassDefFoundError("injected"));
        BlockingQueue<Object> lost = calling(a.node(), echo, new Echo.Say("lost"));

        assertThat(Waits.next(lost)).isEqualTo(new ExitReason.NoConnection(b.name()));
        assertThat(List.of(Waits.next(atA), Waits.next(atA))).containsExactly(b.down(Reason.RENEWED), b.up());
        assertThat(a.say(echo, "y")).isEqualTo("y1");
    }

    @Test
    void signalsOfAnEarlierSessionAreNotDeliveredInALaterOne() throws InterruptedException {
        connectTwo();
        BlockingQueue<Object> atB = new LinkedBlockingQueue<>();
        Pid ears = forwarder(b.node(), atB, () -> {});
        BlockingQueue<Object> noticesAtB = notices(b);
        a.engine().to(b.engine()).hold(true);
        a.node().send(ears, "early");
        Poll.until("the frame is on its way", a.engine().to(b.engine())::isCarrying);

        b.engine().sees(b.engine());
        b.engine().sees(a.engine(), b.engine());
        a.engine().to(b.engine()).hold(false);

        assertThat(List.of(Waits.next(noticesAtB), Waits.next(noticesAtB)))
                .containsExactly(a.down(Reason.UNREACHABLE), a.up());
        assertThat(a.sees(b)).isTrue();
        a.node().send(ears, "late");
        assertThat(Waits.next(atB)).isEqualTo("late");
    }
}
