package dev.pando.entities.internal;

import dev.pando.sql.internal.entities.Changes;
import dev.pando.sql.internal.entities.Row;
import dev.pando.sql.internal.entities.Settlement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What a turn has done since its last commit.
final class PendingChanges {

    /// Whether the row must be stored.
    boolean rowChanged;

    /// Whether the header has changed in a way that can wait for the next write of the row.
    boolean headerChanged;

    boolean cancelsAllTimers;

    /// The last change of each timer; empty for a cancellation.
    final Map<String, Optional<Changes.Timer>> timers = new LinkedHashMap<>();

    final List<Settlement> settled = new ArrayList<>();
    final List<Changes.Message> messages = new ArrayList<>();
    final List<Changes.Action> actions = new ArrayList<>();
    final List<Changes.Answer> answers = new ArrayList<>();

    /// The user's code, the starts of actions, and the replies, in their order.
    final List<Runnable> afterCommit = new ArrayList<>();

    /// Whether a result depends on a state that another node may have changed.
    boolean needsCurrentState;

    boolean hasEffects() {
        return cancelsAllTimers || !timers.isEmpty() || !settled.isEmpty() || !messages.isEmpty() || !actions.isEmpty();
    }

    Changes toChanges(Optional<Row> row, List<Changes.Answer> storedAnswers) {
        List<String> cancelled = new ArrayList<>();
        List<Changes.Timer> set = new ArrayList<>();
        timers.forEach((name, timer) -> timer.ifPresentOrElse(set::add, () -> cancelled.add(name)));
        return new Changes(row, settled, cancelsAllTimers, cancelled, set, messages, actions, storedAnswers);
    }
}
