package dev.pando.horde;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.pando.cluster.Groups;
import dev.pando.core.ExitException;
import dev.pando.core.ExitReason;
import dev.pando.core.Node;
import dev.pando.horde.internal.Retry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Whatever waits and tries again ends when its thread is interrupted. It does not try again without a pause, and
/// leaves the flag to its caller.
class InterruptedTest {

    private static final Duration LONG = Duration.ofMinutes(1);

    @AfterEach
    void clear() {
        Thread.interrupted();
    }

    private static void assertEnds(ThrowingCallable call) {
        Thread.currentThread().interrupt();
        assertThatExceptionOfType(ExitException.class)
                .isThrownBy(call)
                .satisfies(e -> assertThat(e.reason()).isEqualTo(ExitReason.killed()));
        assertThat(Thread.interrupted()).as("the flag").isTrue();
    }

    @Test
    void aRouterAsksOnce() {
        AtomicInteger asked = new AtomicInteger();
        try (Node node = Node.start("alpha")) {
            Router<String> router = Router.to(node, (key, _) -> {
                asked.incrementAndGet();
                throw new ExitException(new ExitReason.NoProcess(key));
            });

            assertEnds(() -> router.call("key", new RouterTest.Echo.Say("here"), LONG));
        }
        assertThat(asked).hasValue(1);
    }

    @Test
    void routersAndTheSupervisorEnd() {
        try (Herd herd = new Herd(2, Worker.class)) {
            List<DistributedSupervisor> supervisors = Supervisors.on(herd);
            DistributedSupervisor first = supervisors.getFirst();
            first.startOrGet(Worker.spec("x"));
            Groups groups = Groups.start(herd.clusters.getFirst(), "groups");

            assertEnds(() -> Router.byKey(first, Worker::spec).call("y", new Worker.Wait(), LONG));
            assertEnds(() -> GroupRouter.byHash(herd.node(0), groups, "nobody").call("x", new Worker.Wait(), LONG));
            assertEnds(() -> Retry.pause(herd.node(0), LONG));
            assertThat(first.terminate("x", LONG)).isTrue();
        }
    }
}
