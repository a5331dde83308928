package dev.pando.entities.internal.turn;

import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// What the handlers of a turn have done to its entity so far, whether or not that is committed.
final class TurnProgress {

    /// See [Activation#state].
    @Nullable
    Object state;

    final Header header;
    final Set<String> changedTimers = new HashSet<>();
    boolean cancelledAllTimers;
    boolean stopped;

    TurnProgress(@Nullable Object state, Header header) {
        this.state = state;
        this.header = header;
    }

    /// A copy to return to. Take it just after a commit, which has left the header in the activation.
    TurnProgress snapshot(Activation committed) {
        var copy = new TurnProgress(state, Header.read(committed.header));
        copy.changedTimers.addAll(changedTimers);
        copy.cancelledAllTimers = cancelledAllTimers;
        copy.stopped = stopped;
        return copy;
    }
}
