package dev.pando;

import static java.util.Objects.requireNonNull;

import java.time.Duration;

/// Postpones the [Job] or [Action] that throws it, without using up an attempt.
///
/// ```java
/// record Mail(int status) implements Action {
///     public void run(String id) {
///         if (status == 429) throw new RetryLaterException(Duration.ofSeconds(30));
///     }
/// }
/// ```
///
/// It also counts as the cause of another exception. It postpones only this job, and may do so for ever: the health
/// check `entities.jobs.late` names a job that is postponed beyond an hour after its entity started it. In a
/// handler or in [Job#failed], it is an exception like any other.
///
/// @since 0.5
public final class RetryLaterException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final Duration delay;

    /// Asks for another attempt.
    ///
    /// @param delay until that attempt. Zero or less stands for the shortest delay of [JobOptions#backOff()]
    public RetryLaterException(Duration delay) {
        super("it has asked to be retried after " + requireNonNull(delay, "delay"));
        this.delay = delay;
    }

    public Duration delay() {
        return delay;
    }
}
