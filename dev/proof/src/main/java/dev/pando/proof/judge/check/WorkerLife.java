package dev.pando.proof.judge.check;

import static dev.pando.proof.judge.check.Circumstances.SLACK_MILLIS;

import dev.pando.proof.judge.check.Circumstances.Fault;
import dev.pando.proof.judge.history.Event;
import dev.pando.proof.judge.history.Event.Effect;
import dev.pando.proof.judge.history.Event.Started;
import dev.pando.proof.judge.history.Event.Threw;
import dev.pando.proof.judge.history.History;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Where and when one worker has run, up to the survey.
record WorkerLife(History history, List<Started> starts) {

    static WorkerLife of(History worker, double end) {
        return new WorkerLife(
                worker,
                worker.all(Started.class).filter(start -> start.millis() < end).toList());
    }

    boolean hasThrown(Span span) {
        return history.all(Threw.class).anyMatch(threw -> span.contains(threw.millis()));
    }

    /// Whether all nodes knew the worker when the fault began.
    boolean isOlderThan(Fault fault) {
        return starts.stream().anyMatch(start -> start.millis() < fault.span().from() - SLACK_MILLIS);
    }

    /// Whether the victim had the state when the fault began. A move is complete a moment after its `restore`.
    boolean wasOnVictim(Fault fault) {
        Optional<String> victim = Optional.of(fault.victim().instance());
        double begun = fault.span().from();
        return hostAt(begun).equals(victim) || hostAt(begun - SLACK_MILLIS).equals(victim);
    }

    private Optional<String> hostAt(double millis) {
        return history.events().stream()
                .filter(event -> (event instanceof Started || event instanceof Effect) && event.millis() <= millis)
                .map(Event::instance)
                .reduce((_, later) -> later);
    }

    /// Each `init` beside a living copy. A process that has moved lives on for a while, but is no copy.
    List<Started> secondStarts() {
        Set<String> moved = new HashSet<>();
        List<Started> seconds = new ArrayList<>();
        for (Started start : starts) {
            if (start.isRestored()) {
                moved.addAll(start.rivals());
            } else if (!moved.containsAll(start.rivals())) {
                seconds.add(start);
            }
        }
        return seconds;
    }
}
