package dev.pando.core.spi;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Gives virtual threads a custom scheduler, for which the JDK has no public API.
///
/// This needs the internals of JDK 25, and the JVM option
/// `--add-opens java.base/java.lang=ALL-UNNAMED`. Otherwise [#areOpen] returns `false`, and all other methods
/// throw [IllegalStateException].
///
/// @hidden
public final class JdkThreads {

    /// `Thread.NO_INHERIT_THREAD_LOCALS`.
    private static final int INHERITS_NOTHING = 1 << 2;

    private static final @Nullable MethodHandle NEW_THREAD = find(
            "java.lang.ThreadBuilders",
            "newVirtualThread",
            MethodType.methodType(Thread.class, Executor.class, String.class, int.class, Runnable.class));

    private static final @Nullable MethodHandle CARRIER =
            find("java.lang.Thread", "currentCarrierThread", MethodType.methodType(Thread.class));

    private static final @Nullable MethodHandle SCHEDULER =
            find("java.lang.VirtualThread", "defaultScheduler", MethodType.methodType(Executor.class));

    static {
        if (!areOpen()) {
            logFallback();
        }
    }

    /// Logs that Pando falls back to the JDK's scheduler. A missing `--add-opens` may be the user's choice, but
    /// one that no longer works is a surprise and gets a warning.
    private static void logFallback() {
        Logger log = LoggerFactory.getLogger(JdkThreads.class);
        if (Thread.class.getModule().isOpen(Thread.class.getPackageName(), JdkThreads.class.getModule())) {
            log.warn(
                    "Pando does not know the virtual threads of JDK {}, and uses the JDK's scheduler: calls between"
                            + " processes can take four times as long. Use JDK 25, or a newer Pando",
                    Runtime.version());
        } else {
            log.info("Pando uses the JDK's scheduler: calls between processes can take four times as long. To use"
                    + " its own, start the JVM with --add-opens java.base/java.lang=ALL-UNNAMED");
        }
    }

    private static @Nullable MethodHandle find(String type, String name, MethodType signature) {
        try {
            Class<?> owner = Class.forName(type);
            return MethodHandles.privateLookupIn(owner, MethodHandles.lookup()).findStatic(owner, name, signature);
        } catch (ReflectiveOperationException e) {
            return null;
        }
    }

    public static boolean areOpen() {
        return NEW_THREAD != null && CARRIER != null && SCHEDULER != null;
    }

    /// Creates an unstarted virtual thread that inherits no thread-locals. Whenever it becomes runnable, the
    /// unparking thread passes it to the scheduler, which must run it on a platform thread. The scheduler must
    /// neither block nor throw.
    public static Thread newThread(Executor scheduler, String name, Runnable body) {
        try {
            return (Thread) open(NEW_THREAD).invokeExact(scheduler, name, INHERITS_NOTHING, body);
        } catch (Throwable e) {
            throw unexpected(e);
        }
    }

    /// The carrier of the calling thread, or the thread itself if it is a platform thread.
    static Thread carrier() {
        try {
            return (Thread) open(CARRIER).invokeExact();
        } catch (Throwable e) {
            throw unexpected(e);
        }
    }

    /// The JDK's default scheduler of virtual threads.
    static ForkJoinPool scheduler() {
        try {
            return (ForkJoinPool) (Executor) open(SCHEDULER).invokeExact();
        } catch (Throwable e) {
            throw unexpected(e);
        }
    }

    private static MethodHandle open(@Nullable MethodHandle handle) {
        if (handle == null) {
            throw new IllegalStateException("the scheduler of a virtual thread can be chosen only on a JDK 25 that was"
                    + " started with --add-opens java.base/java.lang=ALL-UNNAMED");
        }
        return handle;
    }

    private static IllegalStateException unexpected(Throwable failure) {
        return switch (failure) {
            case RuntimeException e -> throw e;
            case Error e -> throw e;
            default -> new IllegalStateException(failure);
        };
    }

    private JdkThreads() {}
}
