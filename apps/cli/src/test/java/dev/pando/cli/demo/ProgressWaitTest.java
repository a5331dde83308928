package dev.pando.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ProgressWaitTest {

    private final ProgressWait wait = new ProgressWait(Duration.ofNanos(1));

    @Test
    void onlyProgressRestartsTheTimeout() throws InterruptedException {
        assertThat(wait.finishes(List.of(2L, 1L, 0L).iterator()::next)).isTrue();
        assertThat(wait.finishes(List.of(2L, 2L, 0L).iterator()::next)).isFalse();
    }
}
