package dev.pando.cluster.internal.jgroups;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.pando.cluster.LocalCluster;
import java.io.EOFException;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import org.jgroups.logging.LogFactory;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.util.Util;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class RateLimitedLogTest {

    private final Logger logger = (Logger) LoggerFactory.getLogger("jgroups-log-test");
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
    private final RateLimitedLog log = new RateLimitedLog(logger);

    @BeforeEach
    void listen() {
        lines.start();
        logger.setLevel(Level.INFO);
        logger.addAppender(lines);
    }

    @AfterEach
    void stopListening() {
        logger.detachAppender(lines);
    }

    @Test
    void ourProtocolsLogAsThoseThatTheyExtend() {
        Logger membership = (Logger) LoggerFactory.getLogger(GMS.class);
        membership.addAppender(lines);
        membership.setLevel(Level.ERROR);
        try {
            RateLimitedLog.install();
            LogFactory.getLog(Membership.class).error("told");

            assertThat(lines.list)
                    .extracting(ILoggingEvent::getFormattedMessage)
                    .containsExactly("told");
        } finally {
            membership.setLevel(null);
            membership.detachAppender(lines);
        }
    }

    @Test
    void onlyLinesThatAreWantedAreFormatted() {
        AtomicInteger formatted = new AtomicInteger();
        Object argument = new Object() {
            @Override
            public String toString() {
                return "number " + formatted.incrementAndGet();
            }
        };

        for (Level level : new Level[] {Level.INFO, Level.DEBUG, Level.TRACE}) {
            logger.setLevel(level);
            log.debug("debug %s", argument);
            log.trace("trace %s", argument);
        }

        assertThat(lines.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .containsExactly("debug number 1", "debug number 2", "trace number 3");
    }

    @Test
    void aThousandErrorsAreAFewLines() {
        long began = System.nanoTime();

        for (int i = 0; i < 1000; i++) {
            log.error("frame " + i, new IllegalStateException("bad"));
            log.warn("%d", i);
            log.fatal("fatal");
        }

        long seconds = (System.nanoTime() - began) / 1_000_000_000L + 1;
        assertThat(lines.list).hasSizeBetween(5, (int) (6 * (seconds + 1)));
    }

    /// With JGroups' own text, which a later version may change.
    @Test
    void anAcknowledgementAroundAChangeOfMembersIsNoWarning() {
        log.warn(Util.getMessage("NoAckEntry"), "a", 1, "b");

        assertThat(lines.list).isEmpty();
    }

    @Test
    void aGoodbyeThatComesTooLateIsNoError() {
        log.error("%s: failed sending graceful close to %s: %s", "a", "b", "Broken pipe");

        assertThat(lines.list).isEmpty();

        log.error("%s: failed sending message to %s: %s", "a", "b", "Broken pipe");

        assertThat(lines.list).extracting(ILoggingEvent::getLevel).containsExactly(Level.ERROR);
    }

    @Test
    void aNodeWhoseAddressIsNotKnownYetIsNoWarning() {
        log.warn("JGRP000032: %s: no physical address for %s, dropping message", "a", "b");

        assertThat(lines.list).isEmpty();
    }

    @Test
    void aPeerThatEndsBeforeItHasGreetedIsNoWarning() {
        log.warn("JGRP000006: %s: failed accepting connection from peer %s: %s", "a", "b", new EOFException());

        assertThat(lines.list).isEmpty();

        log.warn("JGRP000006: %s: failed accepting connection from peer %s: %s", "a", "b", new IOException("bad"));

        assertThat(lines.list).extracting(ILoggingEvent::getLevel).containsExactly(Level.WARN);
    }

    @Test
    void aReaderThatComesTooLateIsNoWarning() {
        log.warn("a: failed handling message", new IOException("Stream closed"));

        assertThat(lines.list).isEmpty();

        log.warn("a: failed handling message", new IOException());
        log.warn("a: something else", new IOException("Stream closed"));

        assertThat(lines.list).extracting(ILoggingEvent::getLevel).containsExactly(Level.WARN, Level.WARN);
    }

    @Test
    void theEngineLogsThroughIt() {
        try (LocalCluster local = new LocalCluster(1)) {
            assertThat(local.join(0).engine().transport().getLog()).isInstanceOf(RateLimitedLog.class);
        }
    }
}
