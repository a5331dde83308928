package dev.pando.proof.chaos.donations;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// A program that this process has started and will end.
final class Program implements AutoCloseable {

    private static final Duration STARTS = Duration.ofMinutes(3);
    private static final Duration STOPS = Duration.ofSeconds(60);
    private static final Duration DIES = Duration.ofSeconds(10);

    private final String name;
    private final Process process;
    private final String sign;
    private final CountDownLatch ready = new CountDownLatch(1);
    private final CountDownLatch heard = new CountDownLatch(1);
    private volatile String last = "";
    private volatile boolean works;
    private volatile boolean ending;

    /// A program does not start.
    static final class FailedException extends IllegalStateException {

        private static final long serialVersionUID = 1;

        private FailedException(String message) {
            super(message);
        }
    }

    private Program(String name, Process process, String sign) {
        this.name = name;
        this.process = process;
        this.sign = sign;
    }

    /// Starts a program.
    ///
    /// @param sign what it says when it is ready
    /// @param lines gets all that it says
    /// @param quiet whether standard error is taken for output, too, instead of being shown to the user
    static Program start(String name, List<String> command, String sign, Consumer<String> lines, boolean quiet)
            throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command);
        Process process = (quiet ? builder.redirectErrorStream(true) : builder.redirectError(Redirect.INHERIT)).start();
        Program program = new Program(name, process, sign);
        Thread.ofVirtual().start(() -> program.listen(lines));
        return program;
    }

    private void listen(Consumer<String> lines) {
        try (BufferedReader said = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = said.readLine(); line != null; line = said.readLine()) {
                last = line;
                lines.accept(line);
                if (line.contains(sign)) {
                    works = true;
                    ready.countDown();
                }
            }
        } catch (IOException e) {
            // It was killed.
        } finally {
            ready.countDown();
            heard.countDown();
        }
    }

    /// Hands it a line on its standard input.
    void tell(String line) throws IOException {
        OutputStream input = process.getOutputStream();
        input.write((line + "\n").getBytes(StandardCharsets.UTF_8));
        input.flush();
    }

    /// Waits until it is ready.
    ///
    /// @throws FailedException when it ends instead, or takes too long
    void awaitReady() throws InterruptedException {
        if (!ready.await(STARTS.toSeconds(), TimeUnit.SECONDS)) {
            throw new FailedException(name + " is not ready within " + STARTS.toSeconds() + " s");
        }
        if (!works) {
            throw new FailedException(name + " has ended before it was ready: " + last);
        }
    }

    /// Says that it has failed, if it has.
    Optional<String> failure() {
        return ending || process.isAlive() || process.exitValue() == 0
                ? Optional.empty()
                : Optional.of(name + " has ended with exit code " + process.exitValue());
    }

    /// Ends it the hard way, with SIGKILL.
    void kill() {
        ending = true;
        process.toHandle().destroyForcibly();
        awaitEnd(DIES);
    }

    /// Has it stop in order, with SIGTERM.
    ///
    /// @return whether it did so in time; it is killed if not
    boolean stop() {
        ending = true;
        process.toHandle().destroy();
        boolean stopped = awaitEnd(STOPS);
        if (!stopped) {
            kill();
        }
        return stopped;
    }

    /// Waits until it has ended and all is heard that it has said.
    boolean awaitEnd(Duration time) {
        try {
            return process.waitFor(time) && heard.await(time.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Override
    public void close() {
        kill();
    }
}
