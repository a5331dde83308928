package dev.pando.cluster.internal.jgroups;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Field;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.Message;
import org.jgroups.protocols.FD_SOCK2;
import org.jgroups.stack.Protocol;
import org.jgroups.stack.ProtocolStack;
import org.jgroups.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// What a member tells all others. Each of them may do the same, so it has to be little.
class SocketDetectorTest {

    private final Address other = UUID.randomUUID();
    private final VirtualTimer timer = new VirtualTimer();
    private final List<Message> sent = new ArrayList<>();
    private final SocketDetector detector = new SocketDetector(
            (_, _, _) -> {}, new SuspectVerifier(_ -> true, new ReachableMembers(_ -> {}), Duration.ZERO));

    @BeforeEach
    void stack() throws ReflectiveOperationException {
        Protocol wire = new Protocol() {
            @Override
            public Object down(Event event) {
                return event;
            }

            @Override
            public Object down(Message message) {
                return sent.add(message);
            }
        };
        new ProtocolStack().addProtocol(wire).addProtocol(detector);
        detector.setAddress(UUID.randomUUID());
        detector.setSuspectMsgInterval(5_000);
        // Its start would open a socket.
        Field field = FD_SOCK2.class.getDeclaredField("timer");
        field.setAccessible(true);
        field.set(detector, timer);
    }

    private void suspect() {
        detector.suspect(new ArrayList<>(List.of(other)));
    }

    @Test
    void aLateHeartbeatIsNotBroadcast() {
        detector.down(new Event(Event.UNSUSPECT, other));

        assertThat(sent).isEmpty();
    }

    @Test
    void allAreNotifiedThatASuspectLives() {
        suspect();

        detector.down(new Event(Event.UNSUSPECT, other));

        assertThat(sent).hasSize(1);
    }

    @Test
    void aSuspicionThatLastsIsRaisedAgainOnce() {
        suspect();
        suspect();

        timer.pass(Duration.ofSeconds(4));
        assertThat(sent).isEmpty();
        timer.pass(Duration.ofMinutes(1));

        assertThat(sent).hasSize(1);
    }

    @Test
    void suspicionsThatEndSoonAreNotRaisedAgain() {
        for (int i = 0; i < 20; i++) {
            suspect();
            timer.pass(Duration.ofSeconds(1));
            detector.unsuspect(other);
        }
        timer.pass(Duration.ofMinutes(1));

        assertThat(sent).isEmpty();
    }
}
