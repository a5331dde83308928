package dev.pando.proof.chaos.testbed;

import java.io.BufferedReader;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// A child process that is controlled through its standard input and signals, and whose output is read line by line.
public final class Program implements AutoCloseable {

    private static final Duration START_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(10);

    private final String name;
    private final Process process;
    private final Thread reader;
    private final CompletableFuture<Boolean> ready = new CompletableFuture<>();
    private final CompletableFuture<Boolean> drained = new CompletableFuture<>();
    private volatile String lastLine = "";
    private volatile boolean ending;

    /// A program does not start.
    public static final class FailedException extends IllegalStateException {

        private static final long serialVersionUID = 1;

        private FailedException(String message) {
            super(message);
        }
    }

    /// Starts a program whose standard error is that of this process.
    public Program(String name, List<String> command, Consumer<String> lines) throws IOException {
        this(name, command, lines, "", false);
    }

    /// Starts a program.
    ///
    /// @param readySign part of the line that it prints when it is ready
    /// @param quiet whether standard error goes to `lines` instead of the user
    public Program(String name, List<String> command, Consumer<String> lines, String readySign, boolean quiet)
            throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command);
        this.name = name;
        this.process = (quiet ? builder.redirectErrorStream(true) : builder.redirectError(Redirect.INHERIT)).start();
        // A read from a pipe would block the carrier of a virtual thread.
        this.reader = Thread.ofPlatform().daemon().start(() -> read(lines, readySign));
    }

    /// For the program's side: prints a line to the parent process.
    public static void print(String line) {
        synchronized (System.out) {
            System.out.println(line);
            System.out.flush();
        }
    }

    private void read(Consumer<String> lines, String readySign) {
        try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                lastLine = line;
                lines.accept(line);
                if (line.contains(readySign)) {
                    ready.complete(true);
                }
            }
        } catch (IOException e) {
            // It was killed.
        } finally {
            ready.complete(false);
            drained.complete(true);
        }
    }

    /// Runs an action after the last line of output.
    public void whenDrained(Runnable action) {
        var _ = drained.thenRun(action);
    }

    public synchronized void send(String line) throws IOException {
        process.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().flush();
    }

    /// Waits until it is ready.
    ///
    /// @throws FailedException when it ends instead, or takes too long
    public void awaitReady() {
        if (!ready.completeOnTimeout(false, START_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .join()) {
            throw new FailedException(
                    name + " has ended or is not ready within " + START_TIMEOUT.toSeconds() + " s: " + lastLine);
        }
    }

    /// Describes its failure, if it has ended by itself with an error.
    public Optional<String> failure() {
        return ending || process.isAlive() || process.exitValue() == 0
                ? Optional.empty()
                : Optional.of(name + " has ended with exit code " + process.exitValue());
    }

    public ProcessHandle handle() {
        return process.toHandle();
    }

    /// Sends SIGSTOP.
    public void pause() {
        SystemCommand.run("sh", "-c", "kill -STOP " + process.pid());
    }

    public void resume() {
        SystemCommand.run("sh", "-c", "kill -CONT " + process.pid());
    }

    /// Sends SIGKILL and does not wait. Unlike [Process#destroyForcibly], this keeps the output that is still unread.
    public void kill() {
        ending = true;
        handle().destroyForcibly();
    }

    /// Sends SIGTERM, and SIGKILL after a timeout.
    ///
    /// @return whether it has shut down gracefully
    public boolean stop() {
        ending = true;
        handle().destroy();
        boolean stopped = awaitEnd(STOP_TIMEOUT);
        close();
        return stopped;
    }

    /// Waits until it has ended and all of its output is read.
    public boolean awaitEnd(Duration timeout) {
        try {
            return process.waitFor(timeout) && reader.join(timeout);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /// Kills it, and waits for its end.
    @Override
    public void close() {
        kill();
        awaitEnd(KILL_TIMEOUT);
    }
}
