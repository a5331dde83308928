package dev.pando.cluster.internal.jgroups;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Field;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.Message;
import org.jgroups.protocols.VERIFY_SUSPECT2;
import org.jgroups.stack.Protocol;
import org.jgroups.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SuspectVerifierTest {

    private static final Duration LONG = Duration.ofDays(1);

    private final Address suspect = UUID.randomUUID();
    private final Set<Address> connected = new HashSet<>(Set.of(suspect));
    private final List<Object> dropped = new ArrayList<>();
    private final ReachableMembers links = new ReachableMembers(_ -> {});
    private int asked;

    private SuspectVerifier verifier = verifier(LONG);

    /// Whoever is suspected is due at once.
    private SuspectVerifier verifier(Duration heartbeats) {
        SuspectVerifier made = new SuspectVerifier(connected::contains, links, heartbeats);
        made.setTimeout(0);
        made.setUpProtocol(new Protocol() {
            @Override
            public Object up(Event event) {
                dropped.add(event.getArg());
                return event;
            }
        });
        made.setDownProtocol(new Protocol() {
            @Override
            public Object down(Message message) {
                asked++;
                return message;
            }
        });
        return made;
    }

    @BeforeEach
    void suspectIt() {
        suspectBySocket();
    }

    private void suspectBySocket() {
        verifier.suspectedBySocket(List.of(suspect));
        verifier.up(new Event(Event.SUSPECT, List.of(suspect)));
    }

    @Test
    void aSuspectWhoseJvmStillRunsIsAskedAgain() {
        verifier.run();
        verifier.run();

        assertThat(dropped).isEmpty();
        assertThat(asked).isEqualTo(3);
    }

    @Test
    void aSuspectWhoseJvmHasEndedIsDropped() {
        verifier.run();
        connected.clear();
        verifier.run();

        assertThat(dropped).containsExactly(List.of(suspect));
    }

    @Test
    void suspectsAreCheckedFourTimesWithinALongTimeout() throws Exception {
        VirtualTimer timer = new VirtualTimer();
        Field field = VERIFY_SUSPECT2.class.getDeclaredField("timer");
        field.setAccessible(true);
        field.set(verifier, timer);
        connected.clear();

        verifier.setTimeout(2_400).start();
        timer.pass(Duration.ofMillis(600));

        assertThat(dropped).containsExactly(List.of(suspect));
        assertThat(verifier.getTimeout()).isEqualTo(2_400);
    }

    @Test
    void aSilentSuspectIsDropped() {
        verifier = verifier(Duration.ZERO);
        suspectBySocket();
        verifier.run();

        assertThat(dropped).containsExactly(List.of(suspect));
    }

    @Test
    void aSuspectWithoutHeartbeatsIsNotAskedAgain() {
        verifier = verifier(LONG);
        verifier.up(new Event(Event.SUSPECT, List.of(suspect)));
        verifier.run();

        assertThat(dropped).containsExactly(List.of(suspect));
    }

    @Test
    void aSuspicionBySocketGivesNoMoreTimeToAMemberWhoseHeartbeatsAreMissing() {
        links.heartbeatsMissed(List.of(suspect));
        suspectBySocket();
        verifier.run();

        assertThat(dropped).containsExactly(List.of(suspect));
    }
}
