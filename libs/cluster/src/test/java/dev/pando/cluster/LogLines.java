package dev.pando.cluster;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.List;
import org.slf4j.LoggerFactory;

/// What an operator reads: all that Pando and JGroups log from INFO on.
public final class LogLines implements AutoCloseable {

    private final List<Logger> loggers =
            List.of((Logger) LoggerFactory.getLogger("dev.pando"), (Logger) LoggerFactory.getLogger("org.jgroups"));
    private final ListAppender<ILoggingEvent> logged = new ListAppender<>();

    public LogLines() {
        logged.start();
        for (Logger logger : loggers) {
            logger.setLevel(Level.INFO);
            logger.addAppender(logged);
        }
    }

    /// Those that hold each of these texts.
    public List<String> with(String... texts) {
        return events().stream()
                .map(ILoggingEvent::getFormattedMessage)
                .filter(line -> List.of(texts).stream().allMatch(line::contains))
                .toList();
    }

    public List<String> warnings() {
        return events().stream()
                .filter(event -> event.getLevel().isGreaterOrEqual(Level.WARN))
                .map(event -> event.getLoggerName() + " " + event.getFormattedMessage())
                .toList();
    }

    /// Those that come with a stack trace of more than nothing.
    public List<String> traces() {
        return events().stream()
                .filter(event -> event.getThrowableProxy() != null
                        && event.getThrowableProxy().getStackTraceElementProxyArray().length > 0)
                .map(ILoggingEvent::getFormattedMessage)
                .toList();
    }

    private List<ILoggingEvent> events() {
        return List.copyOf(logged.list);
    }

    @Override
    public void close() {
        for (Logger logger : loggers) {
            logger.detachAppender(logged);
            logger.setLevel(null);
        }
    }
}
