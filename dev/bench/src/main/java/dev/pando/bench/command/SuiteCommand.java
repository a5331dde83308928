package dev.pando.bench.command;

import dev.pando.bench.measure.Effort;
import dev.pando.bench.measure.Suite;
import dev.pando.bench.measure.Work;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/// Measures the works of one suite, or those that `--only` names.
@Command(mixinStandardHelpOptions = true, sortOptions = false, modelTransformer = SuiteCommand.NamesOfWorks.class)
abstract class SuiteCommand implements Callable<Integer> {

    private static final String ONLY = "--only";

    private final Suite suite;

    @Mixin
    private final BenchOptions options = new BenchOptions();

    @Option(
            names = ONLY,
            paramLabel = "WORK",
            split = ",",
            description = "Measures only this: ${COMPLETION-CANDIDATES}.")
    private List<Work> only = List.of();

    SuiteCommand(Suite suite) {
        this.suite = suite;
    }

    @Override
    public final Integer call() throws Exception {
        return options.run(works(only), nodes(), this::effort);
    }

    /// @param chosen empty for all
    List<Work> works(List<Work> chosen) {
        return chosen.isEmpty() ? Work.all(suite) : chosen;
    }

    int nodes() {
        return suite.nodes();
    }

    /// @param usual as the other options have it
    Effort effort(Effort usual) {
        return usual;
    }

    /// The works of a suite by their names.
    private record Names(List<Work> works) implements ITypeConverter<Work>, Iterable<String> {

        @Override
        public Work convert(String name) {
            return works.stream()
                    .filter(work -> work.id().equals(name.toLowerCase(Locale.ROOT)))
                    .findFirst()
                    .orElseThrow(() -> new TypeConversionException("'" + name + "' is none of " + works));
        }

        /// For the help.
        @Override
        public Iterator<String> iterator() {
            return works.stream().map(Work::id).iterator();
        }
    }

    /// Lets `--only` take the works of the suite alone, which its annotation cannot know. All options are added again,
    /// since the help lists them in that order.
    static final class NamesOfWorks implements IModelTransformer {

        @Override
        public CommandSpec transform(CommandSpec spec) {
            Names names = new Names(Work.all(((SuiteCommand) spec.userObject()).suite));
            List<OptionSpec> options = List.copyOf(spec.options());
            options.forEach(spec::remove);
            for (OptionSpec option : options) {
                spec.addOption(
                        option.longestName().equals(ONLY)
                                ? option.toBuilder()
                                        .converters(names)
                                        .completionCandidates(names)
                                        .build()
                                : option);
            }
            return spec;
        }
    }
}
