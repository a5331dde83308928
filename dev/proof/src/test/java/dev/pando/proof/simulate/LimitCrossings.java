package dev.pando.proof.simulate;

import static org.assertj.core.api.Assertions.fail;

import dev.pando.core.ChildSpec;
import dev.pando.core.Pid;
import dev.pando.core.Self;
import dev.pando.horde.DistributedSupervisor;
import dev.pando.horde.Router;
import dev.pando.proof.simulate.OrdinaryWorker.Services;
import dev.pando.testkit.SimulatedNodes;
import dev.pando.testkit.TestCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.random.RandomGenerator;

/// Loads one [LimitProbe] for each limit of a move with a tenth to ten times that limit, and shuts their node down.
///
/// Below its limit, a probe loses nothing. Above it, the probe loses only what the manual says.
final class LimitCrossings {

    /// Scaled down, like [LimitProbe#BACKLOG_MAX].
    static final int MESSAGE_BYTES_MAX = 128 << 10;

    private static final int KEPT_REPLIES = 1_000;
    private static final Duration MAILBOX_WAIT = Duration.ofSeconds(2);
    private static final Duration STEP = Duration.ofMillis(200);
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    /// A value above this share of its limit may count as beyond it.
    private static final double SAFE_SHARE = 0.9;

    private final SimulatedNodes<Services> nodes;
    private final TestCluster.Member<Services> leaving;
    private final TestCluster.Member<Services> staying;
    private final RandomGenerator random;
    private long lostStates;
    /// They run on the node that stays, after the shutdown.
    private final List<Runnable> checks = new ArrayList<>();

    LimitCrossings(SimulatedNodes<Services> nodes, String leaving, String staying) {
        this.nodes = nodes;
        this.leaving = nodes.member(leaving);
        this.staying = nodes.member(staying);
        this.random = nodes.simulation().random("limits");
    }

    /// Returns how many probes have rightly lost their states.
    long run(Duration drain) {
        nodes.run(leaving.node(), () -> {
            burst();
            keptReplies();
            largeState();
        });
        nodes.run(staying.node(), () -> {
            deferredReply("poll", drain.dividedBy(4), false);
            deferredReply("work", drain.dividedBy(4).multipliedBy(3), true);
        });
        nodes.run(leaving.node(), () -> {
            longMailbox();
            longHandler(drain);
        });
        nodes.shutDown(leaving.name());
        nodes.run(staying.node(), () -> checks.forEach(Runnable::run));
        return lostStates;
    }

    private double factor() {
        return Math.pow(10, random.nextDouble(-1, 1));
    }

    private static Duration times(Duration limit, double factor) {
        return Duration.ofNanos((long) (limit.toNanos() * factor));
    }

    private void burst() {
        start("subscriber");
        int count = (int) (LimitProbe.BACKLOG_MAX * factor());
        for (int i = 0; i < count; i++) {
            LimitProbe.topic("subscriber").publish(new LimitProbe.Block(STEP));
        }
        var _ = router().call("subscriber", new LimitProbe.Count(), TIMEOUT);
        LimitProbe.topic("subscriber").publish(new LimitProbe.Block(Duration.ZERO));
        expect("subscriber", count + 1, false);
    }

    private void keptReplies() {
        start("replies");
        // Thousands of calls would double the cost of each run.
        int count = random.nextInt(8) == 0 ? (int) (KEPT_REPLIES * factor()) : 20;
        int kept = Math.min(count, KEPT_REPLIES);
        var fetch = new LimitProbe.Fetch((int) (MESSAGE_BYTES_MAX * factor() / kept));
        Router<String> local = router();
        for (int i = 0; i < count; i++) {
            var _ = local.callOnce("key" + i, "replies", fetch, TIMEOUT);
        }
        for (int i : List.of(count - kept, count - 1)) {
            checks.add(() -> {
                var _ = router().callOnce("key" + i, "replies", fetch, TIMEOUT);
            });
        }
        expect("replies", count, false);
    }

    private void largeState() {
        double factor = factor();
        Self.cast(start("large"), new LimitProbe.Grow((int) (MESSAGE_BYTES_MAX * factor)));
        expect("large", 1, factor > SAFE_SHARE);
    }

    private void deferredReply(String id, Duration limit, boolean isLinked) {
        start(id);
        double factor = factor();
        Future<Boolean> reply =
                router().callAsync(id, new LimitProbe.ReplyLater(times(limit, factor), isLinked), TIMEOUT);
        expect(id, 1, false);
        checks.add(() -> {
            if (factor < SAFE_SHARE && reply.state() != Future.State.SUCCESS) {
                fail(id + " has not sent a reply that takes " + times(limit, factor) + ": " + reply);
            }
        });
    }

    private void longMailbox() {
        Pid probe = start("mailbox");
        int count = (int) times(MAILBOX_WAIT, factor()).dividedBy(STEP);
        for (int i = 0; i < count; i++) {
            Self.send(probe, random.nextBoolean() ? new LimitProbe.Result(STEP) : new LimitProbe.Block(STEP));
        }
        expect("mailbox", count, false);
    }

    private void longHandler(Duration drain) {
        double factor = factor();
        Self.cast(start("handler"), new LimitProbe.Block(times(drain, factor)));
        expect("handler", 1, factor > SAFE_SHARE);
    }

    private void expect(String id, int count, boolean mayLoseState) {
        checks.add(() -> {
            int found = router().call(id, new LimitProbe.Count(), TIMEOUT);
            if (mayLoseState && found == 0) {
                lostStates++;
            } else if (found != count) {
                fail(id + " has counted " + found + " of " + count + " messages");
            }
        });
    }

    /// Starts a probe on the node that is going to leave.
    private Pid start(String id) {
        DistributedSupervisor workers = Self.resource(Services.class).workers();
        workers.startOrGet(spec(id), TIMEOUT);
        if (!workers.move(id, leaving.node().name(), TIMEOUT)) {
            fail(id + " does not move to " + leaving.name());
        }
        return workers.startOrGet(spec(id), TIMEOUT).pid();
    }

    private static Router<String> router() {
        return Router.byKey(Self.resource(Services.class).workers(), LimitCrossings::spec);
    }

    private static ChildSpec spec(String id) {
        return ChildSpec.of(id, new LimitProbe(id));
    }
}
