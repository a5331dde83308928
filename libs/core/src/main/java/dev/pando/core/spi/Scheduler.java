package dev.pando.core.spi;

/// Runs processes and parks them; the only place of the runtime where threads start.
///
/// Any process may call these methods. In production each process runs on a virtual thread, and a server gets a
/// new one after each idle period. A simulator runs exactly one process at a time, and chooses the next one from a
/// seed.
public interface Scheduler extends AutoCloseable {

    /// Starts a body on a thread of its own; the body runs later, never inside this call. The thread inherits nothing
    /// from the one that starts it.
    Thread start(String name, Runnable body);

    /// Parks the calling thread until it is unparked. May return spuriously, so callers loop. Never throws, and
    /// keeps the interrupt flag.
    void park();

    /// As [#park], but returns at the latest when [Clock#nanos] reaches the deadline.
    void parkUntil(long deadlineNanos);

    /// Yields to other runnable processes. This is a hint, and may do nothing.
    void giveWay();

    /// As [#giveWay], for a virtual thread that this scheduler has not started.
    ///
    /// @hidden
    default void giveWayFromOutside() {
        giveWay();
    }

    /// Whether no other thread waits for the caller's carrier, so that spinning delays no process; `false` in a
    /// simulation.
    default boolean isAlone() {
        return false;
    }

    /// How often a process may poll, with a [#spin] in between, before it yields; 0 if only one process runs at a
    /// time.
    default int looks() {
        return 0;
    }

    /// Busy-waits briefly without yielding. This is a hint, and may do nothing.
    default void spin() {}

    /// Unparks a thread, as `LockSupport.unpark` does. The call happens-before the return of the park that it
    /// ends. Does nothing if the thread has ended.
    void unpark(Thread thread);

    /// Interrupts a process that may be blocked outside the runtime (a socket, a lock).
    void interrupt(Thread thread);

    /// Fires once at the deadline on a thread of the runtime; the action must not block and must not read `Self`.
    /// Ties fire in order of creation.
    Timer at(long deadlineNanos, Runnable action);

    /// Cancels all timers. Does not stop the threads that were started.
    @Override
    void close();

    /// A pending action.
    interface Timer {
        /// Withdraws the action; `false` when it has fired or was withdrawn already.
        boolean cancel();
    }
}
