package dev.pando.compat.refactoring;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Generated histories of deploys of workers, in virtual time. `-Dpando.seeds=301-400` selects other seeds.
@Tag("slow")
final class WorkerRefactoringsTest {

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("dev.pando.compat.refactoring.RefactoringsTest#seeds")
    void aDeployKeepsEveryWorkerOrHalts(long seed) {
        try (var history = new WorkerHistory(seed)) {
            history.run(3);
        }
    }
}
