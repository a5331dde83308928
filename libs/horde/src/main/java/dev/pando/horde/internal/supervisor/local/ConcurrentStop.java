package dev.pando.horde.internal.supervisor.local;

import dev.pando.core.Cast;
import dev.pando.core.Down;
import dev.pando.core.ExitReason;
import dev.pando.core.Node;
import dev.pando.core.Pid;
import dev.pando.core.Ref;
import dev.pando.core.Self;
import dev.pando.core.Signal;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Stops many linked processes at once. It drops the caller's other signals and casts, so the caller must end next.
final class ConcurrentStop {

    /// Waits for the processes to shut down, and kills those that exceed the timeout.
    static void stopAll(Node node, Set<Pid> processes, Duration timeout) {
        Map<Ref, Pid> stopping = new LinkedHashMap<>();
        for (Pid pid : processes) {
            stopping.put(Self.monitor(pid), pid);
            Self.unlink(pid);
            Self.exit(pid, ExitReason.shutdown());
        }
        var clock = node.host().clock();
        long deadline = clock.nanos() + Math.min(timeout.toNanos(), Node.FOREVER.toNanos());
        while (!stopping.isEmpty()) {
            Duration left = Duration.ofNanos(Math.max(0, deadline - clock.nanos()));
            // It drops the other signals and casts, or each receive would scan them again.
            Optional<Object> next =
                    Self.receive(Object.class, one -> one instanceof Signal || one instanceof Cast, left);
            if (next.isEmpty() || (left.isZero() && !(next.get() instanceof Down))) {
                stopping.values().forEach(pid -> Self.exit(pid, ExitReason.killed()));
                return;
            }
            if (next.get() instanceof Down down) {
                stopping.remove(down.ref());
            }
        }
    }

    private ConcurrentStop() {}
}
