package dev.pando.observer.console;

import dev.pando.core.spi.Clock;
import dev.pando.observer.console.Operator.Action;
import dev.pando.observer.console.Operator.Outcome;
import dev.pando.observer.internal.EntitySource;
import dev.pando.observer.internal.EntitySource.Cause;
import dev.pando.observer.internal.EntitySource.Letter;
import dev.pando.observer.internal.EntitySource.OfCause;
import dev.pando.observer.internal.EntitySource.Section;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// An operator's actions on the dead letters of entities.
record DeadLetterActions(EntitySource source, Clock clock) {

    /// Less than a request may take.
    private static final Duration RETRY_ALL_TIMEOUT = Duration.ofSeconds(5);

    private static final int PAGE = 100;

    private static final String REPEAT = "; repeat the action for the others";

    Action retry(Map<?, ?> body) throws Problem, EntitySource.Unavailable {
        Letter letter = letter(body);
        Outcome outcome = new Outcome(describe(letter) + " is tried again", 1);
        return new Action(letter.entity(), outcome, () -> {
            requireExisted(source.retry(letter.number()), letter.number());
            return outcome;
        });
    }

    Action discard(Map<?, ?> body) throws Problem, EntitySource.Unavailable {
        Letter letter = letter(body);
        String followers = letter.type().equals("message") ? "; later messages of its sender are delivered" : "";
        return new Action(
                letter.entity(), new Outcome(describe(letter) + " is deleted for good" + followers, 1), () -> {
                    requireExisted(source.discard(letter.number()), letter.number());
                    return new Outcome(describe(letter) + " was deleted" + followers, 1);
                });
    }

    Action retryAll() throws EntitySource.Unavailable {
        int count = (int) Math.min(source.summary(false).deadLetters(), Integer.MAX_VALUE);
        return new Action("entities", new Outcome(triedAgain(count), count), this::retryInOrder);
    }

    /// Goes by number, so it does not meet a letter that has failed again.
    private Outcome retryInOrder() throws EntitySource.Unavailable {
        long deadline = clock.nanos() + RETRY_ALL_TIMEOUT.toNanos();
        int retried = 0;
        for (List<Letter> page = source.deadLetters(0, PAGE);
                !page.isEmpty();
                page = source.deadLetters(page.getLast().number(), PAGE)) {
            for (Letter letter : page) {
                if (clock.nanos() - deadline > 0) {
                    return new Outcome(triedAgain(retried) + REPEAT, retried);
                }
                retried += source.retry(letter.number()) ? 1 : 0;
            }
        }
        return new Outcome(triedAgain(retried), retried);
    }

    Action retryCause(Map<?, ?> body) throws Problem {
        Cause cause = new Cause(
                Operator.text(body, "kind"),
                Operator.text(body, "type"),
                Operator.text(body, "content"),
                Operator.textOrEmpty(body, "error"));
        Section<OfCause> causes = source.causes();
        OfCause group = causes.rows().stream()
                .filter(one -> one.cause().equals(cause))
                .findFirst()
                .orElseThrow(() -> causes.missing().isEmpty()
                        ? new Problem(Problem.NOT_FOUND, "no dead letter has this cause; they may have been retried")
                        : new Problem(Problem.UNAVAILABLE, String.join("; ", causes.missing())));
        String which = " (" + cause.type() + " " + cause.content() + " of " + cause.kind() + ")";
        String plan = (group.more() ? "at least " : "") + triedAgain(group.count()) + which;
        return new Action(cause.kind(), new Outcome(plan, group.count()), () -> {
            EntitySource.Retried retried = source.retry(cause);
            return new Outcome(
                    triedAgain(retried.count()) + which + (retried.complete() ? "" : REPEAT), retried.count());
        });
    }

    private static String triedAgain(int count) {
        return Operator.counted(count, "dead letter is", "dead letters are") + " tried again";
    }

    private Letter letter(Map<?, ?> body) throws Problem, EntitySource.Unavailable {
        long number = number("number", String.valueOf(body.get("number")));
        List<Letter> found = source.deadLetters(number - 1, 1);
        requireExisted(!found.isEmpty() && found.getFirst().number() == number, number);
        return found.getFirst();
    }

    static long number(String field, String text) throws Problem {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw new Problem(Problem.BAD_REQUEST, field + ": give the number of a dead letter");
        }
    }

    private static void requireExisted(boolean existed, long number) throws Problem {
        if (!existed) {
            throw new Problem(
                    Problem.NOT_FOUND, "there is no dead letter " + number + "; it may have been retried or discarded");
        }
    }

    private static String describe(Letter letter) {
        return "dead letter " + letter.number() + " (" + letter.type() + " of " + letter.entity() + ")";
    }
}
