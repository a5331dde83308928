package dev.pando.core.spi;

/// The minimum number of carriers that the JDK keeps runnable while others are blocked.
///
/// A virtual thread that reads a file or a pipe blocks its carrier, the platform thread that runs it. The JDK
/// starts an extra carrier only if the number of running carriers would otherwise fall below this minimum. The JDK
/// also counts the carrier on which the [SocketPoller] waits as running, so the minimum must be 2. With 1, two
/// blocking reads would starve all other virtual threads until a socket becomes ready.
///
/// The JDK's default is half the number of processors.
public final class MinRunnable {

    private static final String PROPERTY = "jdk.virtualThreadScheduler.minRunnable";
    private static final String PARALLELISM = "jdk.virtualThreadScheduler.parallelism";
    private static final int NEEDED = 2;

    /// Raises the minimum to 2 on machines with fewer than four processors, unless the user has set it. Call this
    /// first in `main`: the JDK reads the setting once, before it starts the first virtual thread.
    public static void ensure() {
        if (System.getProperty(PROPERTY) == null) {
            int carriers = Integer.getInteger(PARALLELISM, Runtime.getRuntime().availableProcessors());
            System.setProperty(PROPERTY, String.valueOf(Math.max(NEEDED, carriers / 2)));
        }
    }

    /// Whether the minimum is high enough for one carrier to wait for sockets while the JDK counts it as running.
    ///
    /// @param parallelism the initial parallelism of the JDK's pool of carriers
    static boolean suffices(int parallelism) {
        return Integer.getInteger(PROPERTY, parallelism / 2) >= NEEDED;
    }

    private MinRunnable() {}
}
