package dev.pando.testkit;

import dev.pando.core.ExitReason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Checks that every call has ended within its deadline, with a reply or a failure.
public final class CallOutcomes {

    /// A call as its caller saw it.
    ///
    /// @param what a description for the report
    /// @param endedNanos empty when it has not ended
    /// @param failure the reason for which there was no reply; empty when there was one
    public record Made(
            String what, long begunNanos, Duration timeout, Optional<Long> endedNanos, Optional<ExitReason> failure) {}

    /// Checks calls.
    ///
    /// @param nowNanos the time of the check
    /// @param slack how much later than its deadline the caller may have been scheduled
    public static Verdict check(List<Made> calls, long nowNanos, Duration slack) {
        List<String> violations = new ArrayList<>();
        for (Made call : calls) {
            long took = call.endedNanos().orElse(nowNanos) - call.begunNanos();
            boolean late = took > call.timeout().plus(slack).toNanos();
            if (call.endedNanos().isEmpty() && late) {
                violations.add(call.what() + " has not ended after " + Duration.ofNanos(took));
            } else if (late) {
                violations.add(
                        call.what() + " took " + Duration.ofNanos(took) + " with a timeout of " + call.timeout());
            } else if (call.failure()
                            .filter(ExitReason.Timeout.class::isInstance)
                            .isPresent()
                    && took < call.timeout().toNanos()) {
                violations.add(call.what() + " timed out after " + Duration.ofNanos(took) + ", before its timeout of "
                        + call.timeout());
            }
        }
        return new Verdict(violations);
    }

    private CallOutcomes() {}
}
