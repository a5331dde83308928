package dev.pando.proof.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.proof.history.JsonHistory.Outcome;
import dev.pando.proof.simulate.BankHistory.Function;
import java.util.List;
import org.junit.jupiter.api.Test;

final class BankHistoryTest {

    private long nanos;
    private final BankHistory history = new BankHistory(() -> ++nanos);

    private BankHistory.Call append(int number) {
        return history.invoke(Function.APPEND, "a", number);
    }

    private BankHistory.Call read() {
        return history.invoke(Function.READ, "a", 0);
    }

    private boolean isLinearizable(Integer... stored) {
        return history.checkLinearizable("a", List.of(stored)).isSound();
    }

    @Test
    void aReadMayMissAConcurrentAppend() {
        BankHistory.Call read = read();
        append(1).end(Outcome.OK, 1);
        read.end(Outcome.OK, List.of());

        assertThat(isLinearizable(1)).isTrue();
    }

    @Test
    void aReadMustNotMissAConfirmedAppend() {
        append(1).end(Outcome.OK, 1);
        read().end(Outcome.OK, List.of());

        assertThat(isLinearizable(1)).isFalse();
    }

    @Test
    void aReadMustNotMissWhatAnEarlierReadHasSeen() {
        append(1).end(Outcome.INFO, null);
        append(2).end(Outcome.INFO, null);
        read().end(Outcome.OK, List.of(1, 2));
        read().end(Outcome.OK, List.of());

        assertThat(isLinearizable(1, 2)).isFalse();
    }

    @Test
    void anAppendWithAnUnknownOutcomeTakesEffectAtAnyLaterTimeOrNever() {
        append(1).end(Outcome.INFO, null);
        append(2).end(Outcome.OK, 1);

        assertThat(isLinearizable(2)).isTrue();
        assertThat(isLinearizable(2, 1)).isTrue();
    }

    @Test
    void aLostRepeatedOrFailedAppendIsFound() {
        append(1).end(Outcome.OK, 1);
        append(2).end(Outcome.FAIL, null);

        assertThat(isLinearizable(1)).isTrue();
        assertThat(isLinearizable()).isFalse();
        assertThat(isLinearizable(1, 1)).isFalse();
        assertThat(isLinearizable(1, 2)).isFalse();
    }

    @Test
    void appendsKeepTheirOrderInRealTime() {
        append(1).end(Outcome.OK, 2);
        append(2).end(Outcome.OK, 1);

        assertThat(isLinearizable(2, 1)).isFalse();
    }
}
