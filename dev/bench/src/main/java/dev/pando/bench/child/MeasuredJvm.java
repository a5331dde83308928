package dev.pando.bench.child;

import dev.pando.bench.measure.Findings;
import dev.pando.bench.measure.Sample;
import dev.pando.cli.Json;
import dev.pando.cli.NodeJvm;
import dev.pando.core.spi.MinRunnable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CountDownLatch;

/// Starts a JVM for a measurement, and is the frame in which that JVM works.
public final class MeasuredJvm {

    /// The line that a node prints when the next one may start.
    public static final String READY = "ready";

    /// The manual's options for a node with one processor or less.
    public static final List<String> ONE_PROCESSOR = List.of(
            "-XX:+UseSerialGC",
            "-XX:FreqInlineSize=80",
            "-XX:InlineSmallCode=800",
            "-XX:MaxInlineLevel=6",
            "-XX:CICompilerCount=6",
            "-XX:-UseDynamicNumberOfCompilerThreads");

    static final String RESULT = "result ";

    private static final int FAILED = 1;

    private static final String PARALLELISM = "jdk.virtualThreadScheduler.parallelism";

    /// The same for all that run on a JVM. The collector is the JDK's own choice.
    private static final List<String> FLAGS = List.of(
            // For Pando's scheduler; Pekko has none that would use it.
            "--add-opens",
            "java.base/java.lang=ALL-UNNAMED",
            // For the driver of SQLite.
            "--enable-native-access=ALL-UNNAMED",
            "-Dstdout.encoding=UTF-8",
            "-Dstderr.encoding=UTF-8",
            // Pekko uses it, and the JDK would warn each time.
            "--sun-misc-unsafe-memory-access=allow");

    /// How to start one, with the JDK and the class path of this one.
    public static List<String> command(Class<?> main, String heap, List<String> arguments, OptionalInt parallelism) {
        List<String> flags = new ArrayList<>(FLAGS);
        flags.add(heap);
        parallelism.ifPresent(threads -> flags.add("-D" + PARALLELISM + "=" + threads));
        return NodeJvm.java(flags, main.getName(), arguments);
    }

    /// The work of a JVM.
    @FunctionalInterface
    public interface Body {

        void run() throws Exception;
    }

    /// Runs the [Role] in the only argument.
    public static void main(String[] args) {
        run(() -> Json.mapper().readValue(args[0], Role.class).run());
    }

    /// Does the work of this JVM and exits, with 0 when nothing failed. The JVM also ends with its parent process.
    public static void run(Body body) {
        Thread.ofPlatform().daemon().start(MeasuredJvm::awaitEndOfInput);
        int status = 0;
        MinRunnable.ensure();
        try {
            body.run();
        } catch (Throwable failure) {
            // A full heap as well: no figure comes of it.
            failure.printStackTrace();
            status = FAILED;
        }
        // Also ends the threads that are left.
        System.exit(status);
    }

    /// Standard input has nothing to say but that it ends.
    private static void awaitEndOfInput() {
        try {
            while (System.in.read() >= 0) {}
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            Runtime.getRuntime().halt(FAILED);
        }
    }

    /// Says that a node is ready, and leaves it to those who ask.
    public static void serve(AutoCloseable node) throws Exception {
        try (node) {
            System.out.println(READY);
            new CountDownLatch(1).await();
        }
    }

    public static void print(String about, List<Sample> samples) {
        System.out.println(Findings.ABOUT + about);
        samples.forEach(sample -> System.out.println(sample.line()));
    }

    /// Prints a result for [MeasuredProcess#results].
    public static void print(Object result) {
        System.out.println(RESULT + Json.mapper().valueToTree(result));
    }

    /// The parallelism that this JVM was started with.
    public static OptionalInt parallelism() {
        Integer threads = Integer.getInteger(PARALLELISM);
        return threads == null ? OptionalInt.empty() : OptionalInt.of(threads);
    }

    public static int processors() {
        return Integer.getInteger(PARALLELISM, Runtime.getRuntime().availableProcessors());
    }

    private MeasuredJvm() {}
}
