package dev.pando.entities.internal.commit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class TaskFailuresTest {

    private final TaskFailures failures = new TaskFailures();

    @Test
    void aTaskThatKeepsFailingWarnsOnceAMinute() {
        assertThat(IntStream.range(0, 130).filter(this::warnsAt)).containsExactly(5, 65, 125);
    }

    @Test
    void briefOrRareFailuresDoNotWarn() {
        assertThat(IntStream.of(0, 1, 2, 3, 200, 230, 400).filter(this::warnsAt))
                .isEmpty();
    }

    private boolean warnsAt(int second) {
        return failures.failed("poll", Duration.ofSeconds(second).toNanos());
    }
}
