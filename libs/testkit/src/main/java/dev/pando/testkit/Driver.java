package dev.pando.testkit;

import dev.pando.core.spi.JdkThreads;

/// Passes the baton of a [Kernel] between its threads. Each simulation has one.
sealed interface Driver permits BatonDriver, ExecutorDriver {

    /// The thread on which time moves and actions run, not started yet.
    Thread kernel(Runnable life);

    /// A thread that runs when it is given the baton, not started yet.
    Thread fiber(String name, Runnable life);

    /// Called once, before anything runs.
    void open(Kernel kernel);

    /// Whether a thread that gives the baton away leaves it to the kernel's thread to give it to the next.
    boolean comesBack();

    /// Runs the holder of the baton on the kernel's thread, until it gives the baton away.
    void runs();

    /// The quicker one where this JVM allows it: with `--add-opens java.base/java.lang=ALL-UNNAMED`. Both give the same
    /// run; the property `pando.testkit.driver`, `baton` or `executor`, asks for one of them.
    ///
    /// @throws IllegalArgumentException when the property is something else
    /// @throws IllegalStateException when the JVM does not allow what was asked for
    static Driver ofThisJvm() {
        String wanted = System.getProperty("pando.testkit.driver", "");
        return switch (wanted) {
            case "baton" -> new BatonDriver();
            case "executor" -> new ExecutorDriver();
            case "" -> JdkThreads.areOpen() ? new ExecutorDriver() : new BatonDriver();
            default ->
                throw new IllegalArgumentException(
                        "pando.testkit.driver: '" + wanted + "' is neither 'baton' nor 'executor'");
        };
    }
}
