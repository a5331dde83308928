package dev.pando.compat.refactoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.pando.testkit.Simulation;
import dev.pando.tools.TestEffort;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Generated histories of refactorings and deploys, in virtual time. `-Dpando.seeds=301-400` selects other seeds.
@Isolated("turns the start's check off for the whole JVM")
@Tag("slow")
final class RefactoringsTest {

    private static final String SKIP_CHECK = "pando.internal.skipTypeCheck";
    private static final int DEPLOYS = 6;

    static LongStream seeds() {
        String[] range = System.getProperty("pando.seeds", "").split("-", 2);
        return range.length == 2
                ? LongStream.rangeClosed(Long.parseLong(range[0]), Long.parseLong(range[1]))
                : Simulation.seeds(TestEffort.of(3, 300));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void aRefactoringKeepsAllDataOrIsRefused(long seed) {
        simulate(seed);
    }

    @Test
    @Tag("thorough")
    void theGeneratorFindsTheResetOfAStateWithoutTheCheck() {
        System.setProperty(SKIP_CHECK, "true");
        try {
            Pattern reset = Pattern.compile("has read \\S*State.* has changed from '.+' to '(0|false|absent)'");

            boolean isFound = LongStream.rangeClosed(1, 100)
                    .mapToObj(seed -> String.valueOf(catchThrowable(() -> simulate(seed))))
                    .anyMatch(reset.asPredicate());

            assertThat(isFound).isTrue();
        } finally {
            System.clearProperty(SKIP_CHECK);
        }
    }

    private static void simulate(long seed) {
        boolean hasConnections = seed % 3 != 0;
        try (var platform = new SimulatedPlatform(seed, hasConnections)) {
            new History(seed, platform).run(DEPLOYS);
        }
    }
}
