package dev.pando.compat.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/// Programs that were written against the last release compile and link against today's classes.
///
/// With `-Dpando.api.release` today's API becomes the one that later builds are compared with.
final class PublicApiTest {

    private static SortedMap<String, ApiType> today(String module) {
        String group = module.equals("donations") ? "apps" : "libs";
        return ApiReader.read(Path.of("../..", group, module, "target", "classes"));
    }

    /// Runs first, because a release would add the clashing type to the baseline.
    @BeforeAll
    static void newTypesHaveUniqueSimpleNames() throws IOException {
        Set<String> released = new HashSet<>();
        SortedMap<String, ApiType> today = new TreeMap<>();
        for (String module : ReleasedApi.MODULES) {
            released.addAll(ReleasedApi.read(module).keySet());
            today.putAll(today(module));
        }

        assertThat(NameClashes.find(released, today))
                .as("new types that break programs with wildcard imports: rename them")
                .isEmpty();
    }

    @ParameterizedTest
    @FieldSource("dev.pando.compat.api.ReleasedApi#MODULES")
    void keepsWhatProgramsUse(String module) throws IOException {
        SortedMap<String, ApiType> former = ReleasedApi.read(module);
        SortedMap<String, ApiType> today = today(module);

        List<String> breaks = Compatibility.breaks(former, today, Growing.NAMES);

        assertThat(breaks)
                .withFailMessage(() -> "pando-" + module + " breaks programs that use the last release; see"
                        + " \"The public API\" in CONTRIBUTING.md\n" + String.join("\n", breaks))
                .isEmpty();
        if (System.getProperty("pando.api.release") != null) {
            ReleasedApi.write(module, ApiType.release(former, today));
        }
    }
}
