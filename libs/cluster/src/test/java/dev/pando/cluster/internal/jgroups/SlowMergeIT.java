package dev.pando.cluster.internal.jgroups;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.cluster.LocalCluster;
import dev.pando.cluster.LocalCluster.Party;
import dev.pando.cluster.spi.Firewall;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("thorough")
class SlowMergeIT {

    private final AtomicBoolean healed = new AtomicBoolean();

    /// A round trip takes 500 ms, and JGroups waits 320 ms for the view of another group.
    private final Firewall slow = new Firewall() {
        @Override
        public boolean admits(InetSocketAddress sender) {
            return healed.get();
        }

        @Override
        public Duration delay(InetSocketAddress sender) {
            return Duration.ofMillis(250);
        }
    };

    @Test
    void nodesMergeAlthoughEveryAnswerIsLate() {
        try (LocalCluster local = new LocalCluster(2)) {
            Party one = local.join(local.config(0), "one", slow);
            local.join(local.config(1), "other", slow);
            assertThat(one.cluster().nodes()).isEmpty();

            healed.set(true);

            assertThat(one.cluster().awaitMembers(2, Duration.ofSeconds(40))).isTrue();
        }
    }
}
