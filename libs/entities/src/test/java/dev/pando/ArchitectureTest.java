package dev.pando;

import dev.pando.architecture.Rules;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

@Tag("slow")
final class ArchitectureTest {

    @TestFactory
    Stream<DynamicTest> rules() {
        return Rules.check(
                Rules.NO_ENGINE,
                Rules.NO_APPLICATION,
                Rules.NO_REFLECTION,
                Rules.NO_CYCLES,
                Rules.OWN_INTERNALS,
                Rules.SLF4J_ONLY,
                Rules.QUIET_STREAMS,
                Rules.SEAMS,
                Rules.STABLE_ORDER);
    }
}
