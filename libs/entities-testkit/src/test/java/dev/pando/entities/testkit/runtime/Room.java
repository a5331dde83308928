package dev.pando.entities.testkit.runtime;

import dev.pando.Ask;
import dev.pando.InMemoryEntity;
import dev.pando.core.Step;
import java.time.Duration;
import java.util.Optional;

/// Counts its visitors in memory, in a state that is not serializable.
///
/// @param isCache whether it has an idle timeout
record Room(String id, boolean isCache) implements InMemoryEntity<Room.Enter, StringBuilder> {

    static final Duration IDLE_TIMEOUT = Duration.ofSeconds(20);

    /// Answers with the number of visitors.
    record Enter() implements Ask<Room, Integer> {}

    @Override
    public StringBuilder init() {
        return new StringBuilder();
    }

    @Override
    public Step<StringBuilder> handle(Enter enter, StringBuilder visitors) {
        return Step.reply(enter, visitors.length() + 1, new StringBuilder(visitors).append('x'));
    }

    @Override
    public Optional<Duration> idleTimeout() {
        return isCache ? Optional.of(IDLE_TIMEOUT) : Optional.empty();
    }
}
