package dev.pando.donations.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.pando.core.spi.Host;
import io.helidon.webserver.CloseConnectionException;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(30)
class SocketWaitTest {

    private final Host host = Host.jvm();

    @AfterEach
    void close() {
        host.scheduler().close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"PT0.1S", "PT1H"})
    void aWaitEndsAtItsOwnDeadlineWhateverTheTimeoutOfTheWaitBefore(Duration before) {
        var wait = new SocketWait(host);
        OptionalLong notEvictable = OptionalLong.empty();
        Runnable immediate = () -> {};
        wait.until(host.clock().nanos() + before.toNanos(), notEvictable, immediate);
        long deadline = host.clock().nanos() + Duration.ofMillis(200).toNanos();

        assertThatExceptionOfType(CloseConnectionException.class)
                .isThrownBy(() -> wait.until(deadline, notEvictable, SocketWaitTest::awaitInterrupt));
        assertThat(host.clock().nanos() - deadline).isNotNegative();
    }

    private static void awaitInterrupt() {
        while (!Thread.interrupted()) {
            LockSupport.park();
        }
    }
}
