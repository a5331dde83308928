package dev.pando.spring;

import dev.pando.architecture.Rules;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/// The starter runs on Spring's threads and on reflection, and never in a simulation. Those rules do not bind it.
@Tag("slow")
final class ArchitectureTest {

    @TestFactory
    Stream<DynamicTest> rules() {
        return Rules.check(
                Rules.NO_ENGINE,
                Rules.NO_APPLICATION,
                Rules.NO_CYCLES,
                Rules.OWN_INTERNALS,
                Rules.SLF4J_ONLY,
                Rules.QUIET_STREAMS);
    }
}
