package dev.pando.horde.internal.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import dev.pando.horde.internal.supervisor.ForwardedRequests.Request;
import org.junit.jupiter.api.Test;

class ForwardedRequestsTest {

    private static final Pid ASKS = new Pid(NodeName.of("a"), 1, 1);
    private static final Pid LOST = new Pid(NodeName.of("b"), 1, 1);
    private static final Pid THERE = new Pid(NodeName.of("c"), 1, 1);

    private final ForwardedRequests requests = new ForwardedRequests();

    @Test
    void onlyWhatALostServerWasToAnswerIsReportedAndOnlyOnce() {
        Request older = new Request("x", ASKS, LOST);
        Request recent = new Request("y", ASKS, LOST);
        Request other = new Request("z", ASKS, THERE);
        requests.add(older);
        requests.add(other);
        requests.tick();
        requests.add(recent);

        assertThat(requests.removeSentTo(LOST)).containsExactly(older, recent);
        assertThat(requests.removeSentTo(LOST)).isEmpty();
        assertThat(requests.removeSentTo(THERE)).containsExactly(other);
    }

    @Test
    void forwardedRequestExpiresAfterTwoTicks() {
        requests.add(new Request("x", ASKS, LOST));
        requests.tick();
        requests.tick();

        assertThat(requests.removeSentTo(LOST)).isEmpty();
    }
}
