package dev.pando.observer.console;

import dev.pando.observer.console.Operator.Action;
import dev.pando.observer.console.Operator.Outcome;
import dev.pando.observer.internal.EntitySource;
import dev.pando.observer.internal.EntitySource.Details;
import dev.pando.observer.internal.EntitySource.Handler;
import java.util.Map;

/// An operator's action on the running handler of an entity.
record HandlerActions(EntitySource source) {

    Action end(Map<?, ?> body) throws Problem, EntitySource.Unavailable {
        String kind = Operator.text(body, "kind");
        String id = Operator.textOrEmpty(body, "id");
        Details details = source.inspect(kind, id, false);
        return new Action(details.entity(), outcome(details), () -> outcome(source.endHungHandler(kind, id)));
    }

    private static Outcome outcome(Details details) throws Problem {
        if (!details.holderAnswers()) {
            throw new Problem(Problem.UNAVAILABLE, "the holder of " + details.entity() + " does not answer");
        }
        Handler handler = details.handler()
                .filter(Handler::hung)
                .orElseThrow(() -> new Problem(
                        Problem.CONFLICT, "no handler of " + details.entity() + " has been running for 10 s"));
        return new Outcome(
                "the handler of " + handler.request() + " in " + details.entity()
                        + " is interrupted; its call fails, or its message or timer becomes a dead letter",
                1);
    }
}
