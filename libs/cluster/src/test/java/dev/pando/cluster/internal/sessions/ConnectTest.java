package dev.pando.cluster.internal.sessions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pando.cluster.Cluster;
import dev.pando.cluster.Echo;
import dev.pando.cluster.NodeDown.Reason;
import dev.pando.cluster.Waits;
import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import dev.pando.tools.Poll;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// `connect` and `disconnect` between nodes of one group.
@Tag("slow")
class ConnectTest extends SessionsFixture {

    @Test
    void aNodeThatIsDisconnectedIsDownOnBothSidesAndStaysSoUntilItIsConnected() throws InterruptedException {
        connectTwo();
        BlockingQueue<Object> atA = notices(a);
        BlockingQueue<Object> atB = notices(b);
        Pid echo = b.node().start(new Echo());

        assertThat(a.cluster().disconnect(b.name())).isTrue();

        assertThat(Waits.next(atA)).isEqualTo(b.down(Reason.DISCONNECTED));
        assertThat(Waits.next(atB)).isEqualTo(a.down(Reason.DISCONNECTED));
        assertThat(a.cluster().disconnect(b.name())).isFalse();
        assertThat(a.cluster().awaitMembers(2, Duration.ofSeconds(1))).isFalse();
        assertThat(a.cluster().ping(b.name(), Waits.DEADLINE)).isFalse();

        assertThat(b.cluster().connect(a.name(), Waits.DEADLINE)).isTrue();

        assertThat(Waits.next(atA)).isEqualTo(b.up());
        assertThat(Waits.next(atB)).isEqualTo(a.up());
        assertThat(a.say(echo, "x")).isEqualTo("x0");
        assertThat(a.cluster().ping(b.name(), Waits.DEADLINE)).isTrue();
    }

    @Test
    void aListedNodeCanBeCalledAtOnce() throws InterruptedException {
        connectTwo();
        BlockingQueue<Object> atB = notices(b);
        Pid echo = b.node().start(new Echo());
        for (int round = 0; round < 200; round++) {
            a.cluster().disconnect(b.name());
            assertThat(Waits.next(atB)).isEqualTo(a.down(Reason.DISCONNECTED));
            Thread connecting = Thread.ofVirtual().start(() -> b.cluster().connect(a.name(), Waits.DEADLINE));
            while (!a.cluster().nodes().contains(b.name())) {
                Thread.onSpinWait();
            }

            assertThat(a.say(echo, "x")).isEqualTo("x" + round);

            assertThat(Waits.next(atB)).isEqualTo(a.up());
            Waits.end(connecting);
        }
    }

    @Test
    void aSubscriberGetsNoNodeUpForANodeThatWasListedBefore() throws InterruptedException {
        connectTwo();
        BlockingQueue<Object> atB = notices(b);
        BlockingQueue<Object> late = new LinkedBlockingQueue<>();
        for (int round = 0; round < 200; round++) {
            a.cluster().disconnect(b.name());
            assertThat(Waits.next(atB)).isEqualTo(a.down(Reason.DISCONNECTED));
            Pid ears = forwarder(a.node(), late, () -> {});
            Thread connecting = Thread.ofVirtual().start(() -> b.cluster().connect(a.name(), Waits.DEADLINE));
            while (!a.cluster().nodes().contains(b.name())) {
                Thread.onSpinWait();
            }

            a.cluster().monitorNodes(ears);

            assertThat(Waits.next(atB)).isEqualTo(a.up());
            Waits.end(connecting);
            a.node().send(ears, "round " + round);
            assertThat(Waits.next(late)).isEqualTo("round " + round);
            a.cluster().demonitorNodes(ears);
        }
    }

    @Test
    void aNodeIsConnectedWithItself() {
        Party a = join("a");

        assertThat(a.cluster().connect(a.name(), Waits.DEADLINE)).isTrue();
        assertThat(a.cluster().ping(a.name(), Waits.DEADLINE)).isTrue();
        assertThat(a.cluster().connect(NodeName.of("nobody"), Duration.ofMillis(50)))
                .isFalse();
    }

    @Test
    void connectRejectsMalformedAddress() {
        Cluster cluster = join("a").cluster();

        assertThatThrownBy(() -> cluster.connect("foo", Waits.DEADLINE))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("connect: 'foo' is not host:port");
    }

    @Test
    void aNodeThatLeavesSaysSoAfterAllItHasSent() throws InterruptedException {
        connectTwo();
        BlockingQueue<Object> atB = new LinkedBlockingQueue<>();
        Pid ears = forwarder(b.node(), atB, () -> {});
        b.cluster().monitorNodes(ears);
        FaultyEngine.Wire wire = a.engine().to(b.engine());
        wire.hang(true);
        for (int i = 0; i < 100; i++) {
            a.node().send(ears, Integer.toString(i));
        }
        Thread leaving = Thread.ofVirtual().start(a.node()::close);
        Poll.until(
                "it waits for what it has sent",
                () -> a.cluster().peers().getFirst().sendersWaiting() == 1);
        wire.hang(false);

        for (int i = 0; i < 100; i++) {
            assertThat(Waits.next(atB)).isEqualTo(Integer.toString(i));
        }
        assertThat(Waits.next(atB)).isEqualTo(a.down(Reason.LEFT));
        Waits.end(leaving);
    }

    @Test
    void aNodeWhosePeerTakesNothingLeavesAllTheSame() throws InterruptedException {
        connectTwo();
        a.engine().to(b.engine()).hang(true);
        a.node().send(ECHO.on(b.name()), "for nobody");

        a.node().close();

        assertThat(a.engine().isClosed()).isTrue();
    }
}
