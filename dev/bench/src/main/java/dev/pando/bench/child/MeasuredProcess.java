package dev.pando.bench.child;

import dev.pando.cli.Json;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/// A virtual machine in an operating-system process that this one starts and outlives. What it has to say about a
/// failure goes to this process's standard error. Its standard input ends with this process, whatever ends that.
public final class MeasuredProcess implements AutoCloseable {

    public static final Duration LIMIT = Duration.ofMinutes(10);

    private static final Duration START_TIMEOUT = Duration.ofMinutes(3);

    private final Process process;
    private final Thread end;

    private MeasuredProcess(List<String> command, Map<String, String> environment) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().putAll(environment);
        process = builder.start();
        end = new Thread(process::destroyForcibly);
        Runtime.getRuntime().addShutdownHook(end);
    }

    /// Whether a program is on the PATH.
    public static boolean isInstalled(String program) {
        return Arrays.stream(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, program)));
    }

    /// Runs a JVM to its end, and returns its results. Other lines, such as log messages, are skipped.
    ///
    /// @throws IllegalStateException when it fails, or does not end in time
    public static <R> List<R> results(List<String> command, Class<R> type) throws IOException {
        return results(command, type, LIMIT);
    }

    /// As [#results(List, Class)], with another time limit.
    public static <R> List<R> results(List<String> command, Class<R> type, Duration limit) throws IOException {
        List<R> results = new ArrayList<>();
        for (String line : lines(command, limit)) {
            if (line.startsWith(MeasuredJvm.RESULT)) {
                results.add(Json.mapper().readValue(line.substring(MeasuredJvm.RESULT.length()), type));
            }
        }
        return results;
    }

    /// Runs a process to its end, and returns its output. It fails as [#results(List, Class)] does.
    public static List<String> lines(List<String> command, Duration limit) throws IOException {
        try (MeasuredProcess measured = new MeasuredProcess(command, Map.of())) {
            return measured.output(limit);
        }
    }

    /// Starts one that ends when it is closed; what it says is passed over.
    public static MeasuredProcess beside(List<String> command) throws IOException {
        MeasuredProcess process = new MeasuredProcess(command, Map.of());
        CompletableFuture<Boolean> _ = process.readiness();
        return process;
    }

    /// Starts one that ends when it is closed, and returns when it is ready.
    ///
    /// @throws IllegalStateException when it is not ready in time
    public static MeasuredProcess ready(List<String> command) throws IOException {
        return ready(command, Map.of());
    }

    /// As [#ready(List)], with more environment variables.
    public static MeasuredProcess ready(List<String> command, Map<String, String> environment) throws IOException {
        MeasuredProcess process = new MeasuredProcess(command, environment);
        try {
            process.awaitReady();
        } catch (IllegalStateException e) {
            process.close();
            throw e;
        }
        return process;
    }

    /// Whether it says that it is ready. Reads on afterwards, lest it waits for somebody who does.
    private CompletableFuture<Boolean> readiness() {
        CompletableFuture<Boolean> ready = new CompletableFuture<>();
        Thread.ofVirtual().start(() -> {
            try (BufferedReader reader = process.inputReader(StandardCharsets.UTF_8)) {
                reader.lines().filter(MeasuredJvm.READY::equals).forEach(_ -> ready.complete(true));
            } catch (IOException | RuntimeException e) {
                ready.completeExceptionally(e);
            }
            ready.complete(false);
        });
        return ready;
    }

    private void awaitReady() {
        boolean isReady;
        try {
            isReady = readiness()
                    .completeOnTimeout(false, START_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                    .join();
        } catch (CompletionException e) {
            throw new IllegalStateException("the far node cannot be read: " + e.getCause(), e);
        }
        if (!isReady) {
            throw new IllegalStateException("the far node did not start; see above");
        }
    }

    private List<String> output(Duration limit) throws IOException {
        var ended = process.onExit().orTimeout(limit.toSeconds(), TimeUnit.SECONDS);
        var ending = ended.whenComplete((_, late) -> {
            if (late != null) {
                process.destroyForcibly();
            }
        });
        List<String> lines;
        try (BufferedReader reader = process.inputReader(StandardCharsets.UTF_8)) {
            lines = reader.lines().toList();
        }
        int status;
        try {
            status = ending.join().exitValue();
        } catch (CompletionException e) {
            throw new IllegalStateException("not done after " + limit.toMinutes() + " minutes", e);
        }
        if (status != 0) {
            throw new IllegalStateException("failed with exit code " + status + "; see above");
        }
        return lines;
    }

    ProcessHandle handle() {
        return process.toHandle();
    }

    /// The processor time that it has taken.
    public Duration processorTime() {
        return processorTime(process.toHandle());
    }

    /// The processor time that a process has taken; zero where the operating system does not say.
    public static Duration processorTime(ProcessHandle process) {
        return process.info().totalCpuDuration().orElse(Duration.ZERO);
    }

    @Override
    public void close() {
        process.destroyForcibly();
        try {
            Runtime.getRuntime().removeShutdownHook(end);
        } catch (IllegalStateException e) {
            // It is running: this is the end of this process, too.
        }
    }
}
