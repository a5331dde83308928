package dev.pando.bench.failover;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Which workers are lost, and which live twice; processes are numbers here.
final class WorkerAuditTest {

    private static final List<String> IDS = List.of("a", "b");

    private static WorkerAudit audit(Map<Integer, String> living, List<Optional<Integer>> known) {
        return WorkerAudit.of(IDS, living, List.of(List.of(Optional.of(1), Optional.of(2)), known));
    }

    @Test
    void eachThatLivesOnceWhereAllFindItIsRight() {
        assertThat(audit(Map.of(1, "a", 2, "b"), List.of(Optional.of(1), Optional.of(2))))
                .isEqualTo(new WorkerAudit(0, 0))
                .matches(WorkerAudit::isNone);
    }

    @Test
    void oneThatLivesNowhereIsLost() {
        assertThat(audit(Map.of(1, "a"), List.of(Optional.of(1), Optional.of(2))))
                .isEqualTo(new WorkerAudit(1, 0));
    }

    @Test
    void oneThatANodeDoesNotFindIsLost() {
        assertThat(audit(Map.of(1, "a", 2, "b"), List.of(Optional.of(1), Optional.empty())))
                .isEqualTo(new WorkerAudit(1, 0));
    }

    @Test
    void oneThatIsTakenForAnotherIsLost() {
        assertThat(audit(Map.of(1, "a", 2, "b"), List.of(Optional.of(2), Optional.of(2))))
                .isEqualTo(new WorkerAudit(1, 0));
    }

    @Test
    void oneThatLivesTwiceIsDoubled() {
        assertThat(audit(Map.of(1, "a", 2, "b", 3, "b"), List.of(Optional.of(1), Optional.of(3))))
                .isEqualTo(new WorkerAudit(0, 1))
                .matches(audit -> !audit.isNone());
    }

    @Test
    void theWorseOfTwoCounts() {
        assertThat(new WorkerAudit(1, 0).or(new WorkerAudit(0, 2))).isEqualTo(new WorkerAudit(1, 2));
    }
}
