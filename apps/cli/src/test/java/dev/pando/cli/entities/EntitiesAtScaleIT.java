package dev.pando.cli.entities;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.Pando;
import dev.pando.cli.Main;
import dev.pando.tools.Command;
import dev.pando.tools.Jdbc;
import dev.pando.tools.Poll;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("thorough")
final class EntitiesAtScaleIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final int HEAP_MEGABYTES = 128;

    /// Multiplies the row of an entity.
    private static final String CLONE = """
        with recursive numbers (n) as (select 1 union all select n + 1 from numbers where n < %s)
        insert into pando_entity (cluster, kind, id, header, state)
        select cluster, kind, '%2$s' || n || '/1', header, state from numbers, pando_entity where id = '%2$s/1'
        """;

    @TempDir
    Path folder;

    @Test
    void aMillionEntitiesAreCopiedAfterAKillAndExportedInASmallHeap() throws Exception {
        Move move = Move.prepare(folder);
        try (Pando pando = Move.builder().start(move.folder())) {
            pando.call(new Notebook("small", 1), new Notebook.Write("x".repeat(200)));
            for (int i = 0; i < 4; i++) {
                pando.call(new Notebook("large", 1), new Notebook.Write("x".repeat(4_000_000)));
            }
        }
        Jdbc.execute(move::source, CLONE.formatted(1_000_000, "small"), CLONE.formatted(10, "large"));

        killAt("copying pando_entity: ", move.command());
        assertThat(Jdbc.number(move::target, "select count(*) from pando_entity"))
                .isZero();
        Path ofSource = folder.resolve("source.jsonl");
        pando(export(ofSource, move.folder())).run(TIMEOUT).assertSuccess();
        assertThat(pando(move.command()).run(TIMEOUT).assertSuccess()).contains("states: 1,000,013");

        Path ofTarget = folder.resolve("target.jsonl");
        killAt("exporting states: ", export(ofTarget, move.url()));
        assertThat(ofTarget).doesNotExist();

        assertThat(pando(export(ofTarget, move.url())).run(TIMEOUT).assertSuccess())
                .contains("states: 1,000,013");
        assertThat(Files.mismatch(ofSource, ofTarget)).isEqualTo(-1);
        try (Pando pando = move.startOnTarget()) {
            assertThat(pando.call(new Notebook("small999999", 1), new Notebook.Write("more")))
                    .isEqualTo(2);
        }
    }

    private void killAt(String progress, String... arguments) throws Exception {
        Path log = Files.createTempFile(folder, "killed", ".log");
        Process process = pando(arguments).start(log);
        try {
            Poll.until(
                    progress,
                    TIMEOUT,
                    () -> !process.isAlive() || Files.readString(log).contains(progress));
            assertThat(process.isAlive()).as(Files.readString(log)).isTrue();
        } finally {
            assertThat(process.destroyForcibly().waitFor(TIMEOUT)).isTrue();
        }
    }

    private static String[] export(Path file, Object from) {
        return new String[] {"entities", "export", file.toString(), "--from", from.toString()};
    }

    private static Command pando(String... arguments) {
        return Command.smallJvm(HEAP_MEGABYTES).mainClass(Main.class, List.of(arguments));
    }
}
