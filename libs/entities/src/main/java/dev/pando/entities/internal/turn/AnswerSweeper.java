package dev.pando.entities.internal.turn;

import dev.pando.entities.internal.commit.GroupDatabase;
import java.time.Duration;
import java.time.Instant;

/// Removes old answers from the rows of entities that nobody calls any more. A commit does that for the others.
public record AnswerSweeper(GroupDatabase database) {

    private static final Duration PASS_PAUSE = Duration.ofHours(12);

    /// Returns whether this node should go on with the next page.
    public boolean sweepPage() {
        Instant silentSince = database.earlierTime().minus(Header.SESSION_RETENTION);
        return database.store().admin().sweepHeaders(PASS_PAUSE, header -> withoutAnswers(header, silentSince));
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
