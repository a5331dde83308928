package dev.pando.global;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.core.Pid;
import dev.pando.core.Protocols;
import java.math.BigDecimal;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// One processor under a global name, reached from any node.
class DistributedProcessorTest {

    private static final DistributedProcessor.Donation DONATION =
            new DistributedProcessor.Donation(new BigDecimal("1000"));

    private static DistributedProcessor on(Council council, int i) {
        council.node(i).addProtocols(Protocols.of(DistributedProcessor.Donation.class));
        return new DistributedProcessor(council.node(i), council.registry(i));
    }

    @Test
    void aDonationOfAnyNodeReachesTheOneProcessor() {
        try (Council council = Council.of(3)) {
            DistributedProcessor first = on(council, 1);
            DistributedProcessor second = on(council, 2);
            assertThat(council.on(2, () -> second.sendToProcessor(DONATION))).isFalse();

            Pid processor = council.on(1, first::start);

            assertThat(council.on(2, second::start)).isEqualTo(processor);
            council.until(() -> council.knows(2, "donation_processor", Optional.of(processor)), Council.LIMIT);
            assertThat(council.on(2, () -> second.sendToProcessor(DONATION))).isTrue();
            // It has taken the message, and goes on.
            council.until(
                    () -> council.node(1).processes().stream()
                            .anyMatch(one -> one.pid().equals(processor) && one.taken() == 1),
                    Council.LIMIT);
        }
    }
}
