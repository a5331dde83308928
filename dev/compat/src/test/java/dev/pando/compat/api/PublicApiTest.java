package dev.pando.compat.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/// Programs that were written against the last release compile and link against today's classes.
///
/// With `-Dpando.api.release` today's API becomes the one that later builds are compared with.
final class PublicApiTest {

    @ParameterizedTest
    @FieldSource("dev.pando.compat.api.ReleasedApi#MODULES")
    void keepsWhatProgramsUse(String module) throws IOException {
        SortedMap<String, ApiType> former = ReleasedApi.read(module);
        String group = module.equals("donations") ? "apps" : "libs";
        SortedMap<String, ApiType> today = ApiReader.read(Path.of("../..", group, module, "target", "classes"));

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
