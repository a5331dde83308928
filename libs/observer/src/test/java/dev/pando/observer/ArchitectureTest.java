package dev.pando.observer;

import dev.pando.architecture.Rules;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

@Tag("slow")
final class ArchitectureTest {

    @TestFactory
    Stream<DynamicTest> rules() {
        return Rules.checkLibrary();
    }
}
