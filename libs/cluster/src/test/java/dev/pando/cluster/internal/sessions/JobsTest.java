package dev.pando.cluster.internal.sessions;

import static dev.pando.tools.Failures.failsWith;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pando.cluster.Cluster;
import dev.pando.cluster.Waits;
import dev.pando.core.ExitException;
import dev.pando.core.ExitReason;
import dev.pando.core.NodeName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Jobs that run on another node.
class JobsTest extends SessionsFixture {

    @Test
    void aJobRunsOnTheNodeThatIsNamed() throws InterruptedException {
        connectTwo();

        assertThat(a.cluster().call(b.name(), new Sum(1, 2), Waits.DEADLINE)).isEqualTo(1003);
        assertThat(a.cluster().call(a.name(), new Sum(1, 2), Waits.DEADLINE)).isEqualTo(3);
    }

    @Test
    void aJobThatFailsFailsItsCallerOnly() throws InterruptedException {
        connectTwo();

        assertThatThrownBy(() -> a.cluster().call(b.name(), new Broken("no luck"), Waits.DEADLINE))
                .isInstanceOf(ExitException.class)
                .hasMessageContaining("no luck");
        assertThat(a.cluster().ping(b.name(), Waits.DEADLINE)).isTrue();
    }

    @ParameterizedTest
    @EnumSource(Odd.Kind.class)
    void aJobWithoutASerializableResultFailsAtOnce(Odd.Kind kind) throws InterruptedException {
        connectTwo();

        failsWith(ExitReason.Crash.class, () -> a.cluster().call(b.name(), new Odd(kind), Waits.DEADLINE));
        assertThat(a.cluster().ping(b.name(), Waits.DEADLINE)).isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"NOTHING", "ERROR", "REASON", "DEEP"})
    void aJobWithoutAResultFailsAtOnceOnItsOwnNodeToo(Odd.Kind kind) {
        Party a = join("a");

        assertThatThrownBy(() -> a.cluster().call(a.name(), new Odd(kind), Waits.DEADLINE))
                .isInstanceOfSatisfying(
                        ExitException.class, e -> assertThat(e.reason()).isNotInstanceOf(ExitReason.Timeout.class));
    }

    @Test
    void aJobForANodeOutOfReachFailsAtOnce() {
        Cluster alone = join("a").cluster();
        NodeName nobody = NodeName.of("nobody");

        failsWith(new ExitReason.NoConnection(nobody), () -> alone.call(nobody, new Sum(1, 2), Waits.DEADLINE));
    }
}
