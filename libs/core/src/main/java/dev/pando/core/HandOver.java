package dev.pando.core;

import java.time.Duration;
import java.util.function.Supplier;

/// How a supervisor has a server of its node go on as another process. For supervisors across
/// nodes; a server itself implements [Handoff].
///
/// [#suspend] is followed by [#release] when the successor runs, or else by [#resume]. Nothing is
/// handled in between, so nothing is handled twice. None of them waits.
public final class HandOver {

    /// How long a process that has moved says so to those who have not heard of it.
    static final Duration REDIRECT_PERIOD = Duration.ofSeconds(2);

    /// What the runtime tells the loop of a server.
    sealed interface Order {

        record Suspend(Ref id, Pid asking) implements Order {}

        record Resume(Ref id) implements Order {}

        record Release(Ref id, Pid successor) implements Order {}

        record Merge(Exported other) implements Order {}
    }

    /// Answers [#suspend].
    ///
    /// @param id as it was given
    public record Suspended(Pid server, Ref id, Outcome outcome) implements Notice {}

    public sealed interface Outcome {

        /// It handles nothing more.
        record Taken(Exported exported) implements Outcome {}

        /// It goes on: `Overloaded` when calls are open that it is to answer later, and that would
        /// be lost; the reason for which `export` failed; `NotAccepted` when it does not implement
        /// [Handoff].
        record Refused(ExitReason reason) implements Outcome {}
    }

    /// Implemented by the behaviour of a supervisor whose children may find their names held by an earlier process
    /// of the same child.
    public interface NameArbiter {

        /// Decides the outcome for a starting child whose name is taken. Runs in the process that claims the name:
        /// the child, or a process in the child's supervision tree.
        ///
        /// @param claim tries again to register the name
        Registration taken(Pid child, Via name, Pid holder, Supplier<Registration> claim);
    }

    /// Runs a claim of a cluster-wide registry. If the calling process claims a name for itself while it starts,
    /// and the name is taken, the [NameArbiter] that supervises the process decides the outcome.
    public static Registration register(Via name, Pid pid, Supplier<Registration> claim) {
        Registration outcome = claim.get();
        if (!(outcome instanceof Registration.Taken(Pid holder)) || holder.equals(pid)) {
            return outcome;
        }
        LocalProcess child = Self.orNull();
        if (child == null || !child.pid.equals(pid)) {
            return outcome;
        }
        LocalProcess parent = child.parent().orElse(null);
        while (parent != null && parent.behaviour instanceof Supervisor) {
            child = parent;
            parent = child.parent().orElse(null);
        }
        return parent != null && parent.behaviour instanceof NameArbiter arbiter && child.isStarting()
                ? arbiter.taken(child.pid, name, holder, claim)
                : outcome;
    }

    /// Makes a server handle nothing more, once it is through with what it handles at the moment,
    /// and take its state. It releases its names in cluster-wide registries, so that its successor can claim them.
    /// [Suspended] follows, unless the server ends.
    ///
    /// @param id names this suspension, see [Node#newRef]
    /// @param asking gets the answer
    public static void suspend(Node node, Pid server, Ref id, Pid asking) {
        node.deliverHere(server, new Order.Suspend(id, asking));
    }

    /// Takes a suspension back, answered or not. Nothing happens when the server has another one.
    /// The server claims its names again before it handles a message.
    public static void resume(Node node, Pid server, Ref id) {
        node.deliverHere(server, new Order.Resume(id));
    }

    /// Ends a suspended server in favour of its successor. Runs its `terminate`. What has come
    /// meanwhile, and what comes within two seconds, is passed on: calls by way of their callers,
    /// see [ExitReason.Moved].
    public static void release(Node node, Pid server, Ref id, Pid successor) {
        node.deliverHere(server, new Order.Release(id, successor));
    }

    /// Has a server take in the state of another one.
    public static void merge(Node node, Pid server, Exported other) {
        node.deliverHere(server, new Order.Merge(other));
    }

    private HandOver() {}
}
