package dev.pando.cli.demo;

import dev.pando.cli.imports.ReadingOptions;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Which donations the demonstration processes.
final class ImportOptions {

    /// The source of the invented donations.
    static final String SAMPLE = "sample";

    @Option(names = "--input", paramLabel = "FILE", description = "A file of donations; repeatable. Default: a sample.")
    List<Path> inputs = List.of();

    @Mixin
    ReadingOptions reading = new ReadingOptions();

    String sourceName() {
        return inputs.isEmpty() ? SAMPLE : reading.source();
    }
}
