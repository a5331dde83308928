package dev.pando.bench.service;

import dev.pando.cli.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;

/// The HTTP benchmark `wrk`, which sends donations as fast as they are answered.
final class Wrk {

    private static final String COMMAND = "wrk";
    private static final String SCRIPT = "donations.lua";

    private final Path script;
    private final List<Integer> ports;
    private final List<String> tokens;

    /// The answers of one run.
    ///
    /// @param accepted donations that are in the ledger
    /// @param refused any other answers
    /// @param refusal status and text of one of them, or nothing
    /// @param unanswered requests that failed or took longer than 2 seconds
    public record Answers(
            long accepted,
            long refused,
            String refusal,
            long unanswered,
            double seconds,
            double medianMillis,
            double p99Millis) {

        double perSecond() {
            return accepted / seconds;
        }
    }

    private Wrk(Path script, List<Integer> ports, List<String> tokens) {
        this.script = script;
        this.ports = ports;
        this.tokens = tokens;
    }

    /// @param folder for the script
    /// @param ports of the nodes on 127.0.0.1
    /// @throws IOException if `wrk` is not installed
    static Wrk against(List<Integer> ports, List<String> tokens, Path folder) throws IOException {
        Path script = folder.resolve(SCRIPT);
        try (InputStream resource = Objects.requireNonNull(Wrk.class.getResourceAsStream(SCRIPT))) {
            Files.copy(resource, script, StandardCopyOption.REPLACE_EXISTING);
        }
        return new Wrk(script, ports, tokens);
    }

    /// Sends donations for so long, with a thread for each node.
    Answers run(int connections, Duration time) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                COMMAND,
                "--threads=" + ports.size(),
                "--connections=" + connections,
                "--duration=" + time.toSeconds() + "s",
                "--script=" + script,
                "http://127.0.0.1:" + ports.getFirst());
        // Begins each key, since the ledger may hold the donations of another run.
        builder.environment().put("PANDO_RUN", UUID.randomUUID().toString());
        builder.environment()
                .put("PANDO_PORTS", ports.stream().map(String::valueOf).collect(Collectors.joining(" ")));
        builder.environment().put("PANDO_TOKENS", String.join(" ", tokens));
        builder.redirectErrorStream(true);
        Process process;
        try {
            process = builder.start();
        } catch (IOException e) {
            throw new IOException("wrk cannot be run; install it (Debian: apt-get install wrk): " + e.getMessage(), e);
        }
        try {
            List<String> lines = process.inputReader().lines().toList();
            for (String line : lines) {
                if (line.startsWith("{")) {
                    return Json.mapper().readValue(line, Answers.class);
                }
            }
            throw new IOException("wrk has failed: " + String.join("; ", lines));
        } finally {
            process.destroyForcibly();
        }
    }
}
