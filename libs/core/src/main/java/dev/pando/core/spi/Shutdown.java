package dev.pando.core.spi;

import java.util.Optional;

/// The shutdown of the machine that a node runs on: its hooks, and how to halt it.
///
/// In production this is the shutdown of the JVM, which begins on SIGTERM, SIGINT, SIGHUP or `System.exit`. A
/// simulated machine never runs its hooks.
public interface Shutdown {

    /// A shutdown that runs no hooks.
    static Shutdown untold() {
        return new Untold();
    }

    /// Registers a task that runs once, on its own thread, when the shutdown begins. The machine waits until it
    /// returns. Tasks run concurrently.
    ///
    /// @return the handle to withdraw it; empty if the shutdown has begun, so that the task will not run
    Optional<Hook> hook(Runnable task);

    /// How many termination signals the machine has received. It stays 0 after `System.exit`.
    int signals();

    /// Ends the machine now, with this exit code, whatever still runs.
    void halt(int code);

    /// A registered shutdown task.
    @FunctionalInterface
    interface Hook {
        /// Unregisters the task; does nothing if it is running already.
        void withdraw();
    }

    /// Runs no hooks and halts nothing.
    record Untold() implements Shutdown {
        @Override
        public Optional<Hook> hook(Runnable task) {
            return Optional.of(() -> {});
        }

        @Override
        public int signals() {
            return 0;
        }

        @Override
        public void halt(int code) {}
    }
}
