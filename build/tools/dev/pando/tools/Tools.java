package dev.pando.tools;

import static org.assertj.core.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.abort;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/// Programs and rights that single tests need besides a JDK.
///
/// Where the environment has `PANDO_REQUIRE_TOOLS`, as in `.ci/run`, a test whose tool is missing
/// fails. Elsewhere it is skipped, and the summary of the build says so.
public final class Tools {

    private static final boolean REQUIRED = System.getenv("PANDO_REQUIRE_TOOLS") != null;

    /// Goes on when nothing is missing.
    ///
    /// @param missing what is, and how to get it
    public static void need(Optional<String> missing) {
        missing.ifPresent(what -> miss(what, REQUIRED));
    }

    /// Goes on when it is there.
    public static void need(boolean present, String missing) {
        need(present ? Optional.empty() : Optional.of(missing));
    }

    /// Finds a program on the `PATH` or in the system's folders.
    public static Optional<Path> find(String program) {
        return Stream.of((System.getenv("PATH") + ":/usr/bin:/usr/sbin:/sbin").split(":", -1))
                .map(folder -> Path.of(folder, program))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /// The path of a program that the test needs.
    public static Path program(String name) {
        Optional<Path> found = find(name);
        need(found.isPresent(), "this test needs " + name + ", which .ci/tools installs");
        return found.orElseThrow();
    }

    static void miss(String what, boolean required) {
        if (required) {
            fail("PANDO_REQUIRE_TOOLS is set: " + what);
        }
        abort(what);
    }

    private Tools() {}
}
