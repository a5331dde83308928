package dev.pando.cluster.internal.jgroups;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.jgroups.util.Digest;
import org.jgroups.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Merges under overload, in virtual time.
class MergeTimeoutsTest {

    private final VirtualTimer timer = new VirtualTimer();
    private final MergeTimeouts timeouts = new MergeTimeouts(timer::nanos, Timeouts.STANDARD);
    private final Membership membership = new Membership(new ReachableMembers(_ -> {}), Timeouts.STANDARD, timeouts);
    private final Membership.Merges merges = new Membership.Merges(membership);

    /// Returns the timeout with which JGroups would begin the next merge.
    private long digestArrivesAfter(Duration time) {
        timer.pass(time);
        UUID member = UUID.randomUUID();
        merges.handleDigestResponse(member, new Digest(member, 0, 0));
        merges.setMergeId(null, null);
        return membership.getMergeTimeout();
    }

    @Test
    void aLateAnswerExtendsTheMergeTimeoutOfALargeClusterForAMinute() {
        timeouts.viewInstalled(100);
        timeouts.viewInstalled(3);

        assertThat(digestArrivesAfter(Duration.ofSeconds(2))).isEqualTo(5_000);
        assertThat(digestArrivesAfter(Duration.ofSeconds(1))).isEqualTo(20_000);

        timer.pass(Duration.ofSeconds(59));
        assertThat(timeouts.mergeMillis()).isEqualTo(20_000);
        timer.pass(Duration.ofSeconds(1));
        assertThat(timeouts.mergeMillis()).isEqualTo(5_000);
    }

    @Test
    void aSmallClusterKeepsItsMergeTimeout() {
        timeouts.viewInstalled(MergeTimeouts.SMALL_CLUSTER);

        assertThat(digestArrivesAfter(Duration.ofSeconds(3))).isEqualTo(5_000);
    }

    @ParameterizedTest
    @CsvSource({"320, 320", "321, 1280"})
    void aLateViewExtendsTheWaitForViews(long answerMillis, long waitMillis) {
        MergeDetector detector = new MergeDetector(timeouts);

        timer.pass(Duration.ofMillis(answerMillis));
        detector.readView(null, 0, 0);

        assertThat(timeouts.viewsMillis()).isEqualTo(waitMillis);
    }

    @ParameterizedTest
    @CsvSource({"10, 40", "25, 60", "60, 60"})
    void theExtendedMergeTimeoutIsAtMostAMinute(int failureSeconds, int mergeSeconds) {
        Duration failure = Duration.ofSeconds(failureSeconds);
        MergeTimeouts slow = new MergeTimeouts(timer::nanos, new Timeouts(failure, failure));
        slow.viewInstalled(100);

        timer.pass(failure);
        slow.mergeAnswered(0);

        assertThat(slow.mergeMillis()).isEqualTo(mergeSeconds * 1_000L);
    }
}
