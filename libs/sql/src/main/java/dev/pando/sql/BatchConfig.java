package dev.pando.sql;

import java.time.Duration;

/// The limits of a [BatchWriter].
///
/// @param writesMax how many writes one transaction has at most
/// @param waitingMax how many writes can wait for their transaction
/// @param roomTimeout how long a caller waits when there is no room for its write, before it is refused
public record BatchConfig(int writesMax, int waitingMax, Duration roomTimeout) {

    public BatchConfig {
        if (writesMax < 1 || waitingMax < 1 || roomTimeout.isNegative()) {
            throw new IllegalArgumentException(
                    "batches of " + writesMax + " writes, " + waitingMax + " waiting writes and " + roomTimeout
                            + " for room: use 1 or more, 1 or more, and no time below 0");
        }
    }

    /// 1,000 writes in a transaction, 10,000 waiting ones, and 1 second for room.
    public static BatchConfig standard() {
        return new BatchConfig(1_000, 10_000, Duration.ofSeconds(1));
    }

    public BatchConfig writesMax(int writesMax) {
        return new BatchConfig(writesMax, waitingMax, roomTimeout);
    }

    public BatchConfig waitingMax(int waitingMax) {
        return new BatchConfig(writesMax, waitingMax, roomTimeout);
    }

    public BatchConfig roomTimeout(Duration roomTimeout) {
        return new BatchConfig(writesMax, waitingMax, roomTimeout);
    }
}
