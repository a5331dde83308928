package dev.pando;

import java.util.List;

/// What [Pando#erase] has removed. A dropped message can be half of a transfer, and a dropped job may have taken
/// effect, so check both.
///
/// @param hadState whether the entity had a state
/// @param dropped the messages, jobs and actions that had not ended, with their dead letters. Timers are not listed
public record Erasure(boolean hadState, List<Dropped> dropped) {

    /// Copies the list.
    public Erasure {
        dropped = List.copyOf(dropped);
    }

    /// A message, job or action that will never end.
    ///
    /// @param name the sender of a message, or the id of a job or an action
    /// @param content the name of its class
    public record Dropped(Inspection.Type type, String name, String content) {}
}
