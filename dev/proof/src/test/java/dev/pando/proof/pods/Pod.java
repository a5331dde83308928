package dev.pando.proof.pods;

import dev.pando.tools.Command;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Probe;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ToIntFunction;

/// A pod with one container: a process in a network namespace, which is probed as its manifest says.
final class Pod {

    private static final int LINES = 40;

    /// Spring Boot keeps the JVM's exit code after a signal, so only its log shows a graceful shutdown.
    private static final int SIGTERM_EXIT = 143;

    private static final String SPRING_SHUTDOWN = "Shutdown completed";

    private final String name;
    private final String address;
    private final Process process;
    private final Path log;
    private final Runnable changed;
    private volatile boolean ready;
    private volatile boolean terminating;
    private volatile String lastAnswer = "nothing yet";

    /// @param changed runs when the pod becomes ready, or is not any more
    Pod(String name, String address, List<String> command, Path log, Runnable changed) throws IOException {
        this.name = name;
        this.address = address;
        this.log = log;
        this.changed = changed;
        this.process = Command.of(command).start(log);
    }

    String name() {
        return name;
    }

    String address() {
        return address;
    }

    boolean isReady() {
        return ready && !terminating;
    }

    boolean isTerminating() {
        return terminating;
    }

    /// Begins with the probes of a container. One without a readiness probe is ready as soon as it runs.
    ///
    /// @param ports finds the port of a probe
    /// @param dead runs when the container would be restarted
    void probe(Container container, ToIntFunction<Probe> ports, Runnable dead) {
        Probe readiness = container.getReadinessProbe();
        ready = readiness == null;
        Thread.ofVirtual().start(() -> {
            Probe startup = container.getStartupProbe();
            Outcome restartUnlessAlive = alive -> {
                if (!alive) {
                    dead.run();
                }
            };
            if (startup != null) {
                probe(startup, ports.applyAsInt(startup), true, restartUnlessAlive);
            }
            if (readiness != null) {
                Thread.ofVirtual().start(() -> probe(readiness, ports.applyAsInt(readiness), false, this::ready));
            }
            Probe liveness = container.getLivenessProbe();
            if (liveness != null) {
                probe(liveness, ports.applyAsInt(liveness), false, restartUnlessAlive);
            }
        });
    }

    private void ready(boolean now) {
        if (ready != now) {
            ready = now;
            changed.run();
        }
    }

    private interface Outcome {
        void is(boolean success);
    }

    /// What the manifest does not say is as in Kubernetes.
    private void probe(Probe probe, int port, boolean once, Outcome outcome) {
        long period = TimeUnit.SECONDS.toNanos(orElse(probe.getPeriodSeconds(), 10));
        int threshold = orElse(probe.getFailureThreshold(), 3);
        Duration timeout = Duration.ofSeconds(orElse(probe.getTimeoutSeconds(), 1));
        URI uri =
                URI.create("http://" + address + ":" + port + probe.getHttpGet().getPath());
        LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(orElse(probe.getInitialDelaySeconds(), 0)));
        int failures = 0;
        try (HttpClient http = HttpClient.newBuilder().connectTimeout(timeout).build()) {
            while (process.isAlive() && !terminating) {
                boolean success =
                        ask(http, HttpRequest.newBuilder(uri).timeout(timeout).build());
                failures = success ? 0 : failures + 1;
                if (success || failures >= threshold) {
                    outcome.is(success);
                    if (once) {
                        return;
                    }
                }
                LockSupport.parkNanos(period);
            }
        }
    }

    private static int orElse(Integer value, int other) {
        return value == null ? other : value;
    }

    private boolean ask(HttpClient http, HttpRequest request) {
        try {
            HttpResponse<String> answer = http.send(request, HttpResponse.BodyHandlers.ofString());
            lastAnswer = request.uri().getPath() + " " + answer.statusCode() + " "
                    + answer.body().strip();
            return answer.statusCode() >= 200 && answer.statusCode() < 400;
        } catch (IOException e) {
            lastAnswer = request.uri().getPath() + " " + e;
            return false;
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    void requireRunning() {
        if (!process.isAlive()) {
            throw new IllegalStateException(name + " has ended with " + process.exitValue() + "; " + end());
        }
    }

    /// What is noticed first when a pod is deleted; its process goes on.
    void markTerminating() {
        terminating = true;
    }

    /// Ends the process as Kubernetes does, and returns once it has ended.
    ///
    /// @param before how long the hook `preStop` takes, which is a part of the grace period
    void terminate(Duration before, Duration grace) throws InterruptedException {
        Thread.sleep(before);
        process.destroy();
        if (!process.waitFor(grace.minus(before))) {
            kill();
            throw new IllegalStateException(name + " was killed: it has not ended within " + grace + "; " + end());
        }
        if (process.exitValue() != 0 && !(process.exitValue() == SIGTERM_EXIT && end().contains(SPRING_SHUTDOWN))) {
            throw new IllegalStateException(name + " has ended with " + process.exitValue() + "; " + end());
        }
    }

    void kill() {
        process.destroyForcibly().onExit().join();
    }

    String log() throws IOException {
        return Files.readString(log);
    }

    /// For messages.
    private String end() {
        try {
            List<String> lines = log().lines().toList();
            return "the end of its log:\n"
                    + String.join("\n", lines.subList(Math.max(0, lines.size() - LINES), lines.size()));
        } catch (IOException e) {
            return e.toString();
        }
    }

    @Override
    public String toString() {
        return name + " at " + address + (ready ? " is ready" : " is not ready: " + lastAnswer + "; " + end());
    }
}
