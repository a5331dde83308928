package dev.pando.horde;

import dev.pando.core.BackOff;
import java.time.Duration;

/// Configures a [DistributedSupervisor]. All nodes have to use the same options, except for `passivateAfter`.
///
/// ```java
/// SupervisorOptions options = SupervisorOptions.of(Placement.consistentHash())
///         .intensity(10, Duration.ofMinutes(1))
///         .redistribution(Redistribution.active(10, Duration.ofSeconds(30)));
/// ```
///
/// @param placement chooses the node of a child
/// @param takeOvers decides whether a child of a lost node may be started on another one
/// @param restarts how often one child may crash within `period`. After one more crash it is paused, in state
///     [ChildState#CRASHED], and then starts again on demand.
/// @param backOff how long a failed child waits in state [ChildState#PENDING] before it is started again; counted for
///     each child apart
/// @param redistribution whether running children move when nodes join or leave
/// @param handOver how long the move of one child may take once the child is suspended. After that it goes on where
///     it was. When a node stops, `drain` limits this instead.
/// @param drain how long a stopping node hands over its children before it stops the rest; 0 to hand over none
/// @param passivateAfter how long a child may have nothing to do before it is ended; 0 to let it live. Each node
///     decides that for its own children, so nodes may differ here.
public record SupervisorOptions(
        Placement placement,
        TakeOvers takeOvers,
        int restarts,
        Duration period,
        BackOff backOff,
        Redistribution redistribution,
        Duration handOver,
        Duration drain,
        Duration passivateAfter) {

    public SupervisorOptions {
        if (restarts < 0) {
            throw new IllegalArgumentException(restarts + " restarts: give 0 or more");
        }
        requirePositive("period", period);
        requirePositive("handOver", handOver);
        if (drain.isNegative()) {
            throw new IllegalArgumentException("drain is " + drain + ": give 0 or a time above it");
        }
        if (passivateAfter.isNegative()) {
            throw new IllegalArgumentException("passivateAfter is " + passivateAfter + ": give 0 or a time above it");
        }
    }

    /// Options that let children live when they have nothing to do.
    public SupervisorOptions(
            Placement placement,
            TakeOvers takeOvers,
            int restarts,
            Duration period,
            BackOff backOff,
            Redistribution redistribution,
            Duration handOver,
            Duration drain) {
        this(placement, takeOvers, restarts, period, backOff, redistribution, handOver, drain, Duration.ZERO);
    }

    private static void requirePositive(String what, Duration time) {
        if (!time.isPositive()) {
            throw new IllegalArgumentException(what + " is " + time + ": give a time above 0");
        }
    }

    /// The defaults: every take-over is allowed, a child may fail 3 times in 5 seconds and is restarted at once,
    /// redistribution is passive, a hand-over may take 5 seconds, and draining a node 20. That is within the 25
    /// seconds that an [dev.pando.core.Application] has to stop. Children live until they are terminated.
    public static SupervisorOptions of(Placement placement) {
        return new SupervisorOptions(
                placement,
                (_, _, _) -> true,
                3,
                Duration.ofSeconds(5),
                BackOff.NONE,
                Redistribution.passive(),
                Duration.ofSeconds(5),
                Duration.ofSeconds(20));
    }

    public SupervisorOptions takeOvers(TakeOvers takeOvers) {
        return new SupervisorOptions(
                placement, takeOvers, restarts, period, backOff, redistribution, handOver, drain, passivateAfter);
    }

    /// Pauses a child when it has crashed more than `restarts` times within the period, see [DistributedSupervisor].
    public SupervisorOptions intensity(int restarts, Duration period) {
        return new SupervisorOptions(
                placement, takeOvers, restarts, period, backOff, redistribution, handOver, drain, passivateAfter);
    }

    /// Lets a failed child wait before it is started again: `min` after the first failure, and longer after each
    /// further one, up to `max`.
    public SupervisorOptions backOff(Duration min, Duration max) {
        return new SupervisorOptions(
                placement,
                takeOvers,
                restarts,
                period,
                new BackOff(min, max),
                redistribution,
                handOver,
                drain,
                passivateAfter);
    }

    public SupervisorOptions redistribution(Redistribution redistribution) {
        return new SupervisorOptions(
                placement, takeOvers, restarts, period, backOff, redistribution, handOver, drain, passivateAfter);
    }

    public SupervisorOptions handOver(Duration handOver) {
        return new SupervisorOptions(
                placement, takeOvers, restarts, period, backOff, redistribution, handOver, drain, passivateAfter);
    }

    public SupervisorOptions drain(Duration drain) {
        return new SupervisorOptions(
                placement, takeOvers, restarts, period, backOff, redistribution, handOver, drain, passivateAfter);
    }

    /// Ends a child that has had nothing to do for this long, and at most a quarter longer. All nodes forget it. The
    /// next request through [Router], or the next [DistributedSupervisor#startOrGet], starts it again. So memory
    /// depends on the children that are at work, not on all that there ever were.
    ///
    /// ```java
    /// SupervisorOptions options = SupervisorOptions.of(Placement.consistentHash())
    ///         .passivateAfter(Duration.ofMinutes(1));
    /// DistributedSupervisor carts = DistributedSupervisor.of(cluster, "carts", options);
    /// Router<String> router = Router.byKey(carts, customer -> ChildSpec.of(customer, new Counter()));
    /// ```
    ///
    /// **The state ends with the child**, also if it implements [dev.pando.core.Handoff]: store what has to
    /// stay, at the latest in `terminate`, and load it in `init`. The reason of the end is `Normal`. It is no
    /// failure, and the supervisor does not start the child again, whatever its [dev.pando.core.Restart] says.
    ///
    /// **Only a [dev.pando.core.GenServer] is ended, and only while nothing is under way for it:** no message,
    /// no timer or [dev.pando.core.Self#idleAfter], no call that it answers later, no link or monitor of its
    /// own, no move and no merge. Nor does it end while the answer to a request through
    /// [Router] has not arrived, and the caller may ask again. Callers on nodes of Pando 0.1 do not
    /// say whether it has: their requests keep the child until their timeouts are over.
    ///
    /// Whoever keeps the pid of a child gets `NoProcess` for a call after its end, and a cast is lost. Names
    /// and groups do not have the child any more.
    ///
    /// Nodes of Pando 0.1 take part in this, and remember each end for 10 minutes. If millions of
    /// children end, switch passivation on once all nodes have a later release.
    public SupervisorOptions passivateAfter(Duration passivateAfter) {
        return new SupervisorOptions(
                placement, takeOvers, restarts, period, backOff, redistribution, handOver, drain, passivateAfter);
    }
}
