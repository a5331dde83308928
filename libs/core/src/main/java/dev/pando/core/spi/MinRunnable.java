package dev.pando.core.spi;

/// How many carriers of virtual threads the JDK keeps from being blocked all at once.
///
/// A virtual thread that reads a file, or what another program writes, blocks its carrier. The JDK does without such a
/// carrier as long as more than this many count as running, and starts another one for each after that. The one on
/// which the [SocketPoller] waits counts as running. So there have to be two: with one, two such reads would leave no
/// carrier to any other virtual thread until something comes from a socket.
///
/// By the JDK's own choice it is half the number of processors.
public final class MinRunnable {

    private static final String PROPERTY = "jdk.virtualThreadScheduler.minRunnable";
    private static final String PARALLELISM = "jdk.virtualThreadScheduler.parallelism";
    private static final int NEEDED = 2;

    /// Has the JDK keep as many as are needed, on fewer than four processors as well. What the user has set stays.
    /// For the first line of a program: the JDK looks once, before the first virtual thread.
    public static void ensure() {
        if (System.getProperty(PROPERTY) == null) {
            int carriers = Integer.getInteger(PARALLELISM, Runtime.getRuntime().availableProcessors());
            System.setProperty(PROPERTY, String.valueOf(Math.max(NEEDED, carriers / 2)));
        }
    }

    /// Whether a carrier may wait without the JDK's knowledge.
    ///
    /// @param parallelism of the pool of carriers, as the JDK has made it
    static boolean suffices(int parallelism) {
        return Integer.getInteger(PROPERTY, parallelism / 2) >= NEEDED;
    }

    private MinRunnable() {}
}
