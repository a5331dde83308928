package dev.pando.proof.simulate;

import static org.assertj.core.api.Assertions.assertThatNoException;

import dev.pando.testkit.Simulation;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A few seeds of `pando simulate --suite workers`, with and without a quorum.
@Tag("slow")
final class SimulatedWorkersTest {

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 700_012, 710_072})
    void restartsLoseNoStateAndDoubleNoMessage(long seed) {
        var trial = new Trial(Simulation.of(seed), 5, 5, Duration.ZERO, Optional.empty(), Optional.empty());

        assertThatNoException().isThrownBy(() -> SimulationSuite.WORKERS.run(trial));
    }
}
