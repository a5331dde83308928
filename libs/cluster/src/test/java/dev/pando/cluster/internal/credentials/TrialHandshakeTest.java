package dev.pando.cluster.internal.credentials;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class TrialHandshakeTest {
    @Test
    void itRunsUntilBothSidesHaveCheckedTheCertificate() throws Exception {
        var checks = new AtomicInteger();

        TrialHandshake.run(new ListedKeys(NodeKey.generate(), _ -> checks.incrementAndGet() > 0).ssl());

        assertThat(checks).hasValue(2);
    }
}
