package dev.pando.cluster.internal.sessions;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.pando.cluster.Cluster;
import dev.pando.cluster.spi.Refusal;
import dev.pando.core.spi.Clock;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/// Counted always, logged once an interval.
class RefusalsTest {

    private final Logger logger = (Logger) LoggerFactory.getLogger(Cluster.class);
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
    private final AtomicLong nanos = new AtomicLong(Long.MAX_VALUE - 5);
    private final Refusals refusals = new Refusals("here", new Hand());

    /// A clock that is turned by hand.
    private final class Hand implements Clock {
        @Override
        public long nanos() {
            return nanos.get();
        }

        @Override
        public Instant now() {
            throw new UnsupportedOperationException();
        }
    }

    @BeforeEach
    void attach() {
        lines.start();
        logger.setLevel(Level.INFO);
        logger.addAppender(lines);
    }

    @AfterEach
    void detach() {
        logger.detachAppender(lines);
        logger.setLevel(null);
    }

    private List<String> messages() {
        return lines.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }

    @Test
    void eachKindIsLoggedOnceAnIntervalWithOriginAndCount() {
        for (int i = 0; i < 100; i++) {
            refusals.add(Refusal.LENGTH, "there", "too long");
            refusals.add(Refusal.COOKIE, "elsewhere", "another cookie");
        }
        assertThat(messages())
                .containsExactly(
                        "here closed a connection from there: too long (1 so far, counted as LENGTH)",
                        "here did not let elsewhere join: another cookie (1 so far, counted as COOKIE)");

        nanos.addAndGet(Refusals.INTERVAL.toNanos());
        refusals.add(Refusal.LENGTH, "beyond", "too long");

        assertThat(messages()).hasSize(3).last().asString().contains("beyond", "101 so far");
        assertThat(refusals.count(Refusal.LENGTH)).isEqualTo(101);
        assertThat(refusals.count(Refusal.COOKIE)).isEqualTo(100);
        assertThat(refusals.count(Refusal.TLS)).isZero();
    }

    @Test
    void whatANonMemberSaysIsCutAndOnOneLine() {
        refusals.add(Refusal.MESSAGE, "there", "a\nWARN forged\u001b[2J" + "x".repeat(10_000));

        assertThat(messages().getFirst()).startsWith("here dropped a message from there: a?WARN forged?[2J");
        assertThat(messages().getFirst()).hasSizeLessThan(500);
    }

    /// Each node that joins is heard before it is known as a member.
    @Test
    void aFrameOfAJoiningNodeCausesNoWarning() {
        for (int i = 0; i < 1000; i++) {
            refusals.add(Refusal.STRANGER, "there", "early");
        }

        assertThat(messages()).isEmpty();
        assertThat(refusals.count(Refusal.STRANGER)).isEqualTo(1000);
    }

    /// Load balancers look whether the port is open, and members end while they connect.
    @Test
    void aConnectionThatSaysNothingIsReportedWhenThereAreMany() {
        for (int i = 1; i < Refusals.MANY; i++) {
            refusals.add(Refusal.HALF_OPEN, "there", "it went");
        }
        assertThat(messages()).isEmpty();
        nanos.addAndGet(Refusals.INTERVAL.toNanos());
        for (int i = 0; i < 1000; i++) {
            refusals.add(Refusal.HALF_OPEN, "there", "it went");
        }

        assertThat(lines.list)
                .singleElement()
                .satisfies(line -> assertThat(line.getLevel()).isEqualTo(Level.WARN))
                .extracting(ILoggingEvent::getFormattedMessage)
                .asString()
                .contains("many connections", "there", (2 * Refusals.MANY - 1) + " so far");
    }

    @Test
    void eachKindIsSaidInWordsOfItsOwn() {
        for (Refusal kind : Refusal.values()) {
            for (int i = 0; i < Refusals.MANY; i++) {
                refusals.add(kind, "10.0.0.1:7800", "why");
            }
        }

        assertThat(messages())
                .hasSize(Refusal.values().length - 1)
                .allMatch(
                        line -> line.startsWith("here ") && line.contains("10.0.0.1:7800") && line.contains(": why ("));
    }
}
