package dev.pando.cluster.internal.jgroups;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.jgroups.PhysicalAddress;
import org.jgroups.stack.IpAddress;
import org.junit.jupiter.api.Test;

final class FormerHostsTest {

    @Test
    void aLongAbsentHostIsAskedOnceAMinuteUntilItReturns() {
        var hosts = new FormerHosts<String>();

        long asked = LongStream.range(0, 3_600)
                .filter(second -> !hosts.due(Set.of("a"), TimeUnit.SECONDS.toNanos(second))
                        .isEmpty())
                .count();

        assertThat(asked).isEqualTo(300 + 55);
        assertThat(hosts.due(Set.of(), TimeUnit.SECONDS.toNanos(3_600))).isEmpty();
        assertThat(hosts.due(Set.of("a"), TimeUnit.SECONDS.toNanos(3_601))).containsExactly("a");
    }

    @Test
    void theLastHostCanBeForgotten() {
        var discovery = new HostDiscovery();
        PhysicalAddress host = new IpAddress(InetAddress.getLoopbackAddress(), 7800);
        discovery.addListed(List.of(host));

        discovery.forget(host);

        assertThat(discovery.getInitialHosts()).isEmpty();
    }
}
