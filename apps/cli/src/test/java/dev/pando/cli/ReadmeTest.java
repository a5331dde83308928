package dev.pando.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The samples of the README, of some pages and of the Javadoc compile, and the README's first one does what it shows.
class ReadmeTest {

    private static final Pattern SAMPLE = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL);

    private static final Pattern TYPE = Pattern.compile("@|record ");
    private static final Pattern COMMENT = Pattern.compile("(?:(?m)^ *///.*\n)+");
    private static final List<String> LIBRARIES =
            List.of("core", "sql", "cluster", "kubernetes", "testkit", "horde", "global", "observer", "opentelemetry");

    private static final String IMPORTS = """
        import dev.pando.cluster.*;
        import dev.pando.cluster.discovery.*;
        import static dev.pando.core.Step.reply;

        import dev.pando.core.*;
        import dev.pando.core.Registration.*;
        import dev.pando.core.wire.*;
        import dev.pando.global.*;
        import dev.pando.horde.*;
        import dev.pando.kubernetes.*;
        import dev.pando.observer.*;
        import dev.pando.observer.console.*;
        import dev.pando.observer.http.*;
        import dev.pando.opentelemetry.*;
        import dev.pando.sql.*;
        import dev.pando.testkit.*;
        import java.net.InetSocketAddress;
        import io.micrometer.core.instrument.MeterRegistry;
        import io.opentelemetry.api.GlobalOpenTelemetry;
        import java.math.BigDecimal;
        import java.nio.file.*;
        import java.sql.*;
        import java.time.*;
        import java.util.*;
        import javax.sql.DataSource;

        """;

    private static final String METHOD = IMPORTS + """
        record Counter() implements GenServer<Counter.Next, Integer> {
            record Next() implements Call<Integer> {}
            public Integer init() { return 0; }
            public Step<Integer> handle(Next next, Integer n) { return Step.reply(next, n + 1, n + 1); }
        }
        record Account(String id) implements DurableServer<Account.Close, Long> {
            record Close() implements Call<Long> {}
            public Durability durability() { return Durability.of("account/" + id); }
            public Long init() { return 0L; }
            public Step<Long> handle(Close close, Long cents) { return Step.reply(close, cents, 0L); }
        }

        Node node;
        Cluster cluster;
        Topologies topologies;
        DistributedSupervisor workers;
        DataSource dataSource;
        GlobalRegistry names;
        MeterRegistry metrics;
        Token token;
        Path folder;

        void main() throws Exception {
        %s}
        """;

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({"README.md, 2", "docs/guide/cluster.md, 1", "docs/operate/running.md, 1", "docs/operate/observing.md, 1"
    })
    void everySampleCompiles(String page, int count) throws IOException {
        List<String> samples = samples(page);

        assertThat(samples).hasSizeGreaterThanOrEqualTo(count);
        for (String sample : samples) {
            compile(sample);
        }
    }

    /// These examples leave out what surrounds them.
    @Test
    void everyExampleOfTheJavadocAndForElixirCompiles() throws IOException {
        List<String> examples = new ArrayList<>();
        for (String module : LIBRARIES) {
            try (Stream<Path> files = Files.walk(Path.of("../../libs", module, "src", "main", "java"))) {
                for (Path file : files.filter(path -> path.toString().endsWith(".java"))
                        .sorted()
                        .toList()) {
                    COMMENT.matcher(Files.readString(file))
                            .results()
                            .map(match -> match.group().replaceAll("(?m)^ */// ?", ""))
                            .forEach(comment -> examples.addAll(samplesIn(comment)));
                }
            }
        }

        assertThat(examples).hasSizeGreaterThan(15);
        examples.addAll(samples("docs/elixir.md"));
        compile(examples.stream()
                .map(example -> TYPE.matcher(example).lookingAt()
                        ? IMPORTS + example + "void main() {}"
                        : METHOD.formatted(example))
                .toList());
    }

    @Test
    void theFirstSampleIsShortAndRuns() throws Exception {
        String sample = samples("README.md").getFirst();
        assertThat(sample.lines().filter(line -> !line.isBlank())).hasSizeLessThan(15);
        compile(sample);

        Process java = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        folder + System.getProperty("path.separator") + System.getProperty("java.class.path"),
                        "Sample")
                .start();
        try (InputStream output = java.getInputStream()) {
            assertThat(new String(output.readAllBytes(), StandardCharsets.UTF_8))
                    .isEqualToIgnoringNewLines("1");
        }
        assertThat(java.waitFor(30, TimeUnit.SECONDS)).isTrue();
        assertThat(java.exitValue()).isZero();
    }

    private static List<String> samples(String page) throws IOException {
        return samplesIn(Files.readString(Path.of("../..").resolve(page)));
    }

    private static List<String> samplesIn(String text) {
        return SAMPLE.matcher(text).results().map(match -> match.group(1)).toList();
    }

    private void compile(String sample) throws IOException {
        compile(List.of(sample));
    }

    /// The first one becomes the class `Sample`.
    private void compile(List<String> samples) throws IOException {
        List<String> arguments =
                new ArrayList<>(List.of("-cp", System.getProperty("java.class.path"), "-d", folder.toString()));
        for (int i = 0; i < samples.size(); i++) {
            Path source = folder.resolve("Sample" + (i == 0 ? "" : i) + ".java");
            arguments.add(Files.writeString(source, samples.get(i)).toString());
        }
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int status = ToolProvider.getSystemJavaCompiler().run(null, errors, errors, arguments.toArray(String[]::new));
        assertThat(status).as(errors.toString(StandardCharsets.UTF_8)).isZero();
    }
}
