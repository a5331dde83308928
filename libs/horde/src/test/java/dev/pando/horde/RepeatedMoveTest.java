package dev.pando.horde;

import static dev.pando.horde.Accounts.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A child that was handed over can move again, also once the tombstone of its former owner has expired.
@Tag("slow")
class RepeatedMoveTest {

    @ParameterizedTest
    @ValueSource(ints = {0, 11})
    void aNodeHandsOverAChildThatItHasAdoptedMinutesAgo(int minutes) {
        try (var accounts = new Accounts(1, Accounts.DEFAULTS)) {
            Pid first = accounts.start("n1", "a");
            DistributedSupervisor adopter = accounts.on(accounts.otherThan(first));
            NodeName there = adopter.node().name();
            assertThat(accounts.nodes.call(adopter.node(), () -> adopter.move("a", there, TIMEOUT)))
                    .isTrue();
            accounts.nodes.runFor(Duration.ofMinutes(minutes));

            int left = accounts.nodes.call(adopter.node(), () -> adopter.drain(TIMEOUT));

            assertThat(left).isZero();
            assertThat(accounts.start("n1", "a").node()).isNotEqualTo(there);
        }
    }
}
