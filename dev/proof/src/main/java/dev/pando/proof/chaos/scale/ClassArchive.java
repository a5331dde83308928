package dev.pando.proof.chaos.scale;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.pando.cli.Json;
import dev.pando.proof.chaos.testbed.Member;
import dev.pando.proof.chaos.testbed.NodeSettings;
import dev.pando.proof.chaos.testbed.SystemCommand;
import dev.pando.proof.chaos.testbed.Testbed;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// An archive of the classes that a node loads. JVMs that use it start in half the time, and share its memory.
final class ClassArchive implements AutoCloseable {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String HEAP = "-Xmx96m";

    private final Path file;

    ClassArchive() {
        try {
            file = Files.createTempFile("pando-classes-", ".jsa");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Runs the first node for a moment to make the archive. Where that fails, nodes start without one.
    ///
    /// @return the flags of the nodes' JVMs
    List<String> flags(Testbed testbed) throws JsonProcessingException {
        NodeSettings settings = testbed.settings(1);
        List<String> command = Member.command(
                testbed.network().inside(1),
                settings,
                List.of(HEAP, "-Xlog:disable", "-XX:ArchiveClassesAtExit=" + file),
                "OFF");
        SystemCommand.attempt(Json.mapper().writeValueAsString(settings) + "\n", command, LIMIT);
        return List.of(HEAP, "-Xlog:disable", "-XX:SharedArchiveFile=" + file);
    }

    @Override
    public void close() {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
