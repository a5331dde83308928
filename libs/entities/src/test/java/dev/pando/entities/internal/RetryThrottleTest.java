package dev.pando.entities.internal;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class RetryThrottleTest {

    private final RetryThrottle throttle = new RetryThrottle(2);

    /// How many of a thousand requests may retry, whose last attempts have just failed.
    private long retries(int shard, long millis) {
        long now = MILLISECONDS.toNanos(millis);
        return IntStream.range(0, 1_000)
                .filter(_ -> throttle.tryAcquire(shard, now, now))
                .count();
    }

    @Test
    void oneRequestProbesAnUnavailableShardAtGrowingIntervals() {
        throttle.unavailable(0, 0);

        assertThat(retries(0, 800)).isOne();
        assertThat(retries(0, 899)).isZero();
        assertThat(retries(0, 900)).isOne();
        assertThat(retries(0, 60_000)).isOne();
        assertThat(retries(0, 60_499)).isZero();
        assertThat(retries(0, 60_500)).isOne();
    }

    @Test
    void anAnswerReleasesAllRequests() {
        throttle.unavailable(0, 0);
        throttle.answered(0);

        assertThat(retries(0, 800)).isEqualTo(1_000);
    }

    @Test
    void otherShardsAreNotThrottled() {
        throttle.unavailable(0, 0);

        assertThat(retries(1, 800)).isEqualTo(1_000);
    }

    @Test
    void noRequestStarves() {
        throttle.unavailable(0, 0);
        assertThat(retries(0, 2_000)).isOne();

        assertThat(throttle.tryAcquire(0, 0, MILLISECONDS.toNanos(2_000))).isTrue();
    }
}
