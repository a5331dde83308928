package dev.pando.sql.internal.entities;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

final class GateTest {

    private static final int PERIOD = 1000;

    /// Claims come at any time and with any tolerance, and each job starts at either end of its own.
    @Property(tries = 300)
    void noPeriodHasMoreStartsThanTheRate(@ForAll @IntRange(min = 1, max = 20) int limit, @ForAll Random random) {
        Gate gate = Gate.OPEN;
        List<Long> starts = new ArrayList<>();
        for (long clock = PERIOD; starts.size() < 10 * limit; clock += random.nextInt(1 << random.nextInt(10))) {
            var rate = new Gate.Rate(limit, PERIOD, 1L << random.nextInt(11));
            Gate found = gate.at(clock, rate);
            int taken = random.nextInt(found.slots(rate) + 1);
            starts.addAll(Collections.nCopies(taken, clock + (random.nextBoolean() ? rate.tolerance() : 0)));
            gate = taken == 0 ? gate : found.after(taken, rate);
        }

        Collections.sort(starts);
        for (int i = limit; i < starts.size(); i++) {
            assertThat(starts.get(i) - starts.get(i - limit)).isGreaterThan(PERIOD);
        }
    }

    @Test
    void aClockThatIsSetBackDoesNotKeepTheGateClosed() {
        var rate = new Gate.Rate(1, PERIOD, 1);
        Gate used = Gate.OPEN.at(100L * PERIOD, rate).after(1, rate);

        assertThat(used.at(100L * PERIOD - 1, rate).slots(rate)).isZero();
        assertThat(used.at(PERIOD, rate).slots(rate)).isOne();
    }
}
