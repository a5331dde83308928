package dev.pando.bench.savina;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pando.bench.measure.Load;
import dev.pando.bench.savina.Chameneos.Colour;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The logic that the runtimes share. `LocalSubjectTest` runs the programs.
final class ProgramTest {

    @Test
    void aWrongResultEndsTheMeasurement() {
        Load load = new Chameneos(2, 5).load(() -> 9);

        assertThatThrownBy(() -> load.run(1))
                .hasMessage("the result of Chameneos[creatures=2, meetings=5]: expected 10, but it is 9");
    }

    /// The C++ standard requires this value of `minstd_rand`.
    @Test
    void theTenThousandthRandomNumberIsThatOfMinstd() {
        Lehmer random = new Lehmer(1);
        for (int i = 1; i < 10_000; i++) {
            random.next(1);
        }

        assertThat(random.next(Integer.MAX_VALUE)).isEqualTo(399_268_537);
    }

    @Test
    void transfersGoToHigherAccountsSoTheyCannotDeadlock() {
        new Banking(5, 100).order((source, target, _) -> assertThat(target).isBetween(source + 1, 4));
    }

    @Test
    void aPhilosopherWaitsUntilBothNeighboursHaveEaten() {
        List<Integer> grants = new ArrayList<>();
        Philosophers.Table table = new Philosophers.Table(5, grants::add);

        List.of(4, 1, 0).forEach(table::request);
        table.release(4);
        assertThat(grants).containsExactly(4, 1);

        table.release(1);
        assertThat(grants).containsExactly(4, 1, 0);
    }

    @Test
    void differentColoursBecomeTheThirdAndEqualOnesStay() {
        for (Colour one : Colour.values()) {
            for (Colour other : Colour.values()) {
                if (one == other) {
                    assertThat(one.complement(other)).isEqualTo(one);
                } else {
                    assertThat(one.complement(other)).isNotIn(one, other);
                }
            }
        }
    }
}
