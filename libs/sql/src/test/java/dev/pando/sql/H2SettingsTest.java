package dev.pando.sql;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.nio.file.Path;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

final class H2SettingsTest {

    @ParameterizedTest
    @CsvSource({"FILE, 1", "FILE;REUSE_SPACE=FALSE, 0", "mem:settings, 0"})
    void aDatabaseThatCanLoseCommitsInAKillGetsAWarning(String url, int warnings, @TempDir Path folder) {
        var source = new JdbcDataSource();
        source.setURL("jdbc:h2:" + url.replace("FILE", folder.resolve("states").toString()));
        var logger = (Logger) LoggerFactory.getLogger(SqlStateStore.class);
        var lines = new ListAppender<ILoggingEvent>();
        lines.start();
        logger.setLevel(Level.WARN);
        logger.addAppender(lines);
        try {
            SqlStateStore.migrate(source);
        } finally {
            logger.detachAppender(lines);
        }

        assertThat(lines.list)
                .hasSize(warnings)
                .allMatch(line -> line.getMessage().contains("REUSE_SPACE=FALSE"));
    }
}
