package dev.pando.core.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class SpinPolicyTest {

    @Test
    void aProcessKeepsSpinningWhileThatSucceeds() {
        short state = SpinPolicy.FRESH;
        for (int i = 0; i < 10; i++) {
            assertThat(SpinPolicy.tries(state)).isTrue();
            state = SpinPolicy.after(true, state);
        }
    }

    @Test
    void eachTimeItIsOfNoUseTwiceAsManyWaitsDoWithoutIt() {
        assertThat(waitsWithout(SpinPolicy.FRESH, 8)).containsExactly(0, 2, 4, 8, 16, 32, 64, 64);
    }

    @Test
    void aNewProcessSkipsTheFirstSpin() {
        assertThat(waitsWithout(SpinPolicy.AFTER_ONE, 3)).containsExactly(1, 2, 4);
    }

    @Test
    void oneSuccessIsEnoughToTryAgain() {
        short state = SpinPolicy.FRESH;
        for (int i = 0; i < 500; i++) {
            state = SpinPolicy.after(false, state);
        }
        // Whoever waits for it without its turn, as for a server that is idle, may find it useful too.
        state = SpinPolicy.after(true, state);

        assertThat(waitsWithout(state, 2)).containsExactly(0, 2);
    }

    /// How many waits do without it before each of the first that do not, when it is never of use.
    private static int[] waitsWithout(short first, int count) {
        short[] state = {first};
        return IntStream.range(0, count)
                .map(_ -> {
                    int without = 0;
                    while (!SpinPolicy.tries(state[0])) {
                        state[0] = SpinPolicy.after(false, state[0]);
                        without++;
                    }
                    state[0] = SpinPolicy.after(false, state[0]);
                    return without;
                })
                .toArray();
    }
}
