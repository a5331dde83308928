package dev.pando.entities.internal.turn;

import dev.pando.core.Exit;
import dev.pando.core.ProcessBody;
import dev.pando.core.Self;
import dev.pando.core.StateStoreException;
import dev.pando.entities.internal.commit.GroupDatabase;
import java.time.Duration;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Removes old answers from the rows of entities that nobody calls any more. A commit does that for the others.
public record AnswerSweeper(GroupDatabase database) implements ProcessBody {

    private static final Logger log = LoggerFactory.getLogger(AnswerSweeper.class);

    private static final Duration PASS_PAUSE = Duration.ofHours(12);
    private static final Duration CHECK_INTERVAL = Duration.ofMinutes(2);
    private static final Duration PAGE_INTERVAL = Duration.ofMillis(100);

    @Override
    public void run() {
        Self.trapExits(true);
        Duration wait = CHECK_INTERVAL;
        while (Self.receive(Exit.class, wait).isEmpty()) {
            wait = sweepPage() ? PAGE_INTERVAL : CHECK_INTERVAL;
        }
    }

    private boolean sweepPage() {
        Instant silentSince = database.earlierTime().minus(Header.SESSION_RETENTION);
        try {
            return database.store().admin().sweepHeaders(PASS_PAUSE, header -> withoutAnswers(header, silentSince));
        } catch (StateStoreException e) {
            // The lease keeper reports an outage.
            log.atLevel(database.lease().outage().isPresent() ? Level.DEBUG : Level.WARN)
                    .log("old answers stay in {} for now: {}", database.description(), e.getMessage());
            return false;
        }
    }

    private static byte[] withoutAnswers(byte[] stored, Instant silentSince) {
        if (!Header.hasThisFormat(stored)) {
            return stored;
        }
        Header header = Header.read(stored);
        header.omitAnswers(silentSince);
        return header.write();
    }
}
