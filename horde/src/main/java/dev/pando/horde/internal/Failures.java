package dev.pando.horde.internal;

import dev.pando.core.ExitException;
import dev.pando.core.ExitReason;
import dev.pando.core.StateNotStored;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The failed tries of one request, and the failure that its caller gets when the time is up.
///
/// That is the last one, with two exceptions. The last try is often too short to find the worker, and its timeout would
/// hide the cause. And a caller must not hear "not handled" when an earlier try may have been handled.
final class Failures {

    private @Nullable ExitException last;
    private @Nullable ExitException unknownOutcome;

    /// @param sent whether the request was sent to a worker in this try
    void add(ExitException failure, boolean sent) {
        if (sent && !saysNotHandled(failure.reason())) {
            unknownOutcome = failure;
        }
        if (sent || last == null || !(failure.reason() instanceof ExitReason.Timeout)) {
            last = failure;
        }
    }

    ExitException toReport() {
        ExitException failure = Objects.requireNonNull(last);
        if (unknownOutcome == null || !saysNotHandled(failure.reason())) {
            return failure;
        }
        unknownOutcome.addSuppressed(failure);
        return unknownOutcome;
    }

    private static boolean saysNotHandled(ExitReason reason) {
        return reason instanceof ExitReason.NoProcess
                || reason instanceof ExitReason.Overloaded
                || StateNotStored.in(reason)
                        .filter(why -> why.outcome() == StateNotStored.Outcome.NOT_HANDLED)
                        .isPresent();
    }
}
