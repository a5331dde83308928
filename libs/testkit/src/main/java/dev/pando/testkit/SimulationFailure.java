package dev.pando.testkit;

import org.jspecify.annotations.Nullable;

/// A simulated run is stuck or has leaked threads. The message names the thread and its location.
public final class SimulationFailure extends AssertionError {

    private static final long serialVersionUID = 1;

    SimulationFailure(String message) {
        this(message, null);
    }

    SimulationFailure(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
