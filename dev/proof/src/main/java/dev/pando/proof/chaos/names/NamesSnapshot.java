package dev.pando.proof.chaos.names;

import dev.pando.core.Pid;
import dev.pando.core.Token;
import java.util.List;
import java.util.Optional;

/// A node's view of the names, and its observations since its start.
///
/// @param held claims that were granted here: those that last, and all whose process lost a conflict
/// @param found what can be found here now
/// @param count how many names the registry says there are
/// @param heard the copy that a local listener keeps
/// @param granted how many claims there were
public record NamesSnapshot(
        long incarnation,
        List<Held> held,
        List<Found> found,
        int count,
        List<Found> heard,
        long granted,
        List<String> faults) {

    /// A claim that was granted.
    ///
    /// @param value as it was set last
    /// @param state what has become of it, as its holder has it
    /// @param alive the process lives
    /// @param winners the winner in each `NameConflict` that its process received
    public record Held(
            String key, Pid pid, Optional<Token> token, int value, State state, boolean alive, List<Pid> winners) {

        public enum State {
            /// It was granted and has not been released.
            LASTS,
            GIVEN_UP,
            /// The process was ended.
            KILLED
        }

        /// Whether it must be found on all nodes.
        public boolean isOwed() {
            return state == State.LASTS && winners.isEmpty() && alive;
        }
    }

    /// An entry of the registry, or of a copy of it.
    ///
    /// @param value 0 in a copy
    public record Found(String key, Pid pid, int value) {}
}
