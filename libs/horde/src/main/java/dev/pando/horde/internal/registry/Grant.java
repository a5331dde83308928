package dev.pando.horde.internal.registry;

import dev.pando.core.Pid;
import dev.pando.core.RegistryEntry;
import dev.pando.core.Token;
import dev.pando.horde.internal.WorkerIds;

/// One registration of a name by a process. Each node can have millions of these.
final class Grant extends LogEntry {

    final NameLog log;
    final Pid pid;
    final Object value;
    /// The holder's worker, see [WorkerIds].
    final long worker;
    /// Set by the local holder as it exits, before its monitors are notified.
    private volatile boolean ended;
    /// Whether listeners were notified that the name is registered.
    boolean announced;
    /// See [Superseded].
    boolean superseded;

    Grant(NameLog log, Object key, Pid pid, Object value, long stamp, long version, long worker) {
        super(key, stamp, version);
        this.log = log;
        this.pid = pid;
        this.value = value;
        this.worker = worker;
    }

    /// The same registration with another value, to replace this one.
    Grant with(Object newValue, long newVersion) {
        Grant changed = new Grant(log, key, pid, newValue, stamp, newVersion, worker);
        changed.ended = ended;
        changed.superseded = superseded;
        changed.succeed(this);
        return changed;
    }

    /// Marks this object as the replacement of an earlier version of the same registration, so that listeners are
    /// notified only once when the name is released.
    void succeed(Grant former) {
        announced = former.announced;
        former.announced = false;
    }

    Token token() {
        return new Token(stamp, pid.node(), pid.incarnation());
    }

    RegistryEntry entry() {
        return new RegistryEntry(key, pid, value, token());
    }

    boolean isClaim(NameLog of, long stamped) {
        return log == of && stamp == stamped;
    }

    boolean isClaim(Pid of, long stamped) {
        return stamp == stamped && pid.equals(of);
    }

    /// Whether the two holders are copies of one worker, on different nodes.
    boolean isCopyOf(Grant other) {
        return worker != WorkerIds.NONE && worker == other.worker && log != other.log;
    }

    void end() {
        ended = true;
    }

    boolean hasEnded() {
        return ended;
    }
}
