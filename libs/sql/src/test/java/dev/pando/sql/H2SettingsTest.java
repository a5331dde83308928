package dev.pando.sql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.tools.Logs;
import java.nio.file.Path;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.event.Level;

@Tag("slow")
final class H2SettingsTest {

    @ParameterizedTest
    @CsvSource({"FILE, 1", "FILE;REUSE_SPACE=FALSE, 0", "mem:settings, 0"})
    void aDatabaseThatCanLoseCommitsInAKillGetsAWarning(String url, int warnings, @TempDir Path folder) {
        var source = new JdbcDataSource();
        source.setURL("jdbc:h2:" + url.replace("FILE", folder.resolve("states").toString()));
        try (Logs lines = Logs.capture(Level.WARN, SqlStateStore.class)) {
            SqlStateStore.migrate(source);

            assertThat(lines.events())
                    .hasSize(warnings)
                    .allMatch(line -> line.message().contains("REUSE_SPACE=FALSE"));
        }
    }
}
