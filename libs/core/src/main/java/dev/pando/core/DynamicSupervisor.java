package dev.pando.core;

import static java.util.Objects.requireNonNull;

import dev.pando.core.Supervisor.ChildChange;
import dev.pando.core.Supervisor.ChildCount;
import dev.pando.core.Supervisor.ChildStart;
import dev.pando.core.Supervisor.ChildStatus;
import dev.pando.core.wire.Payload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// A supervisor whose children are started while it runs, for instance one for each connection.
///
/// ```java
/// Pid workers = node.start(DynamicSupervisor.of());
/// Pid worker = DynamicSupervisor.startChild(node, workers, ChildSpec.of("worker", new Counter()));
/// ```
///
/// Each child is restarted on its own (one-for-one). Ids need not be unique: a child is identified by its pid.
///
/// Children start one after the other, in the supervisor's own process, as in OTP. While one initialises, the
/// next waits. Where that is too slow, [#partitions] makes several supervisors.
///
/// @param childrenMax how many children may run or wait to be restarted at once; 0 refuses all
public record DynamicSupervisor(int restarts, Duration period, int childrenMax) implements Behaviour {

    /// The requests that a dynamic supervisor accepts.
    public sealed interface Message {}

    /// Starts a child.
    public record StartChild(ChildSpec spec) implements Message, Call<ChildStart> {

        public StartChild {
            requireNonNull(spec, "spec");
        }
    }

    /// Stops a child and forgets it.
    public record TerminateChild(Pid child) implements Message, Call<ChildChange> {

        public TerminateChild {
            requireNonNull(child, "child");
        }
    }

    public record WhichChildren() implements Message, Call<List<ChildStatus>> {}

    public record CountChildren() implements Message, Call<ChildCount> {}

    public DynamicSupervisor {
        if (restarts < 0 || period.isNegative() || period.isZero() || childrenMax < 0) {
            throw new IllegalArgumentException("intensity " + restarts + " in " + period + " and at most " + childrenMax
                    + " children: give counts of 0 or more, and a period above 0");
        }
    }

    /// A dynamic supervisor that allows 3 restarts in 5 seconds and any number of children.
    public static DynamicSupervisor of() {
        return new DynamicSupervisor(3, Duration.ofSeconds(5), Integer.MAX_VALUE);
    }

    /// Starts a child, and returns its pid once it is initialised. Waits 5 seconds at most.
    ///
    /// Send [StartChild] instead to get the outcome as a value.
    ///
    /// @param node the node of the caller; the supervisor may run on another one
    /// @throws ExitException if the child does not start. The reason is the exit reason of the child's `init`,
    ///     where `Normal` means that the child has nothing to do; `NameConflict` if its [key][ChildSpec#via] is
    ///     taken; or `Other` if the supervisor is full. If the supervisor does not answer, the reasons are those
    ///     of [Node#call(Dest, Call, Duration)], and the child may still start
    public static Pid startChild(Node node, Dest supervisor, ChildSpec spec) {
        return switch (node.call(supervisor, new StartChild(spec))) {
            case ChildStart.Running(Pid pid) -> pid;
            case ChildStart.Failed(ExitReason reason) -> throw notStarted(spec, reason);
            case ChildStart.AlreadyStarted(Pid holder)
            when spec.behaviour() instanceof BehaviourWithVia keyed ->
                throw notStarted(
                        spec,
                        new ExitReason.NameConflict(new Payload(keyed.via().key()), holder));
            case ChildStart.Ignored() -> throw notStarted(spec, ExitReason.normal());
            case ChildStart refused -> throw notStarted(spec, ExitReason.Other.of("not started: " + refused));
        };
    }

    private static ExitException notStarted(ChildSpec spec, ExitReason reason) {
        return new ExitException(reason, "start of child '" + spec.id() + "'");
    }

    public DynamicSupervisor intensity(int restarts, Duration period) {
        return new DynamicSupervisor(restarts, period, childrenMax);
    }

    public DynamicSupervisor childrenMax(int childrenMax) {
        return new DynamicSupervisor(restarts, period, childrenMax);
    }

    /// A tree of several dynamic supervisors, so that a slow start blocks only one partition. [#partition] finds
    /// the supervisor for a key.
    public Supervisor partitions(Name name, int count) {
        requirePartitions(count);
        List<ChildSpec> partitions = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            partitions.add(ChildSpec.of("partition " + i, this).name(partition(name, i)));
        }
        return Supervisor.of(Strategy.ONE_FOR_ONE, partitions.toArray(ChildSpec[]::new));
    }

    /// The partition for a key. Equal keys get the same partition.
    public static Name partition(Name name, int count, String key) {
        requirePartitions(count);
        return partition(name, Math.floorMod(key.hashCode(), count));
    }

    private static void requirePartitions(int count) {
        if (count < 1) {
            throw new IllegalArgumentException(count + " partitions: give 1 or more");
        }
    }

    private static Name partition(Name name, int number) {
        return new Name(name.value() + "." + number);
    }
}
