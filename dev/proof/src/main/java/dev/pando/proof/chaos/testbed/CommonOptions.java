package dev.pando.proof.chaos.testbed;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.SerializationFeature;
import dev.pando.cli.Json;
import dev.pando.cli.UsageException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/// The options of all `pando chaos` commands.
public sealed class CommonOptions permits Options {

    private static final int SEED_BOUND = 1_000_000;

    @Option(
            names = "--seed",
            paramLabel = "S",
            description = "Draws the faults of this seed. Default: another each time.")
    @Nullable
    public Long seed;

    @Option(names = "--json", description = "Prints the report as JSON.")
    public boolean json;

    @Option(names = "--verbose", description = "Logs what the nodes do, to standard error.")
    boolean verbose;

    public static <E> E constant(List<E> all, Function<E, String> id, String value) {
        return all.stream()
                .filter(one ->
                        id.apply(one).equals(value.toLowerCase(Locale.ROOT).replace('_', '-')))
                .findFirst()
                .orElseThrow(() -> new TypeConversionException(
                        "'" + value + "' is none of " + all.stream().map(id).toList()));
    }

    /// Refuses a number that is out of its bounds.
    public static void between(String option, int value, int min, int max) {
        if (value < min || value > max) {
            throw new UsageException(option + ": " + value + " is not between " + min + " and " + max);
        }
    }

    /// The seed that was given, or one that is drawn now.
    public long drawSeed() {
        return Optional.ofNullable(seed)
                .orElseGet(() -> (long) ThreadLocalRandom.current().nextInt(SEED_BOUND));
    }

    /// Refuses a machine that cannot have such a network.
    public static void needNetwork(String command) {
        Network.obstacle().ifPresent(why -> {
            throw new UsageException("chaos " + command + " " + why);
        });
    }

    public String logLevel() {
        return verbose ? "INFO" : "OFF";
    }

    /// Prints a report for programs, or for people.
    public void print(Object report, PrintWriter out, Runnable forPeople) throws JsonProcessingException {
        if (json) {
            out.println(Json.mapper().enable(SerializationFeature.INDENT_OUTPUT).writeValueAsString(report));
        } else {
            forPeople.run();
        }
        out.flush();
    }

    public static String plant(InjectedBug plant) {
        return plant == InjectedBug.NONE ? "" : " --plant " + plant.id();
    }
}
