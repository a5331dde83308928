package dev.pando.proof.judge.check;

import dev.pando.proof.judge.history.Event;
import java.util.Optional;

/// One case of a rule. Without an excuse it is a violation. With one, it can still be a regression.
public record Harm(Rule rule, Optional<Excuse> excuse, String evidence) {

    static Harm of(Rule rule, Event evidence, Optional<Excuse> excuse) {
        return new Harm(rule, excuse, evidence.toString());
    }

    static Harm of(Rule rule, Event evidence) {
        return of(rule, evidence, Optional.empty());
    }
}
