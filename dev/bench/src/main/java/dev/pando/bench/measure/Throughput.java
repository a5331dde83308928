package dev.pando.bench.measure;

import java.util.Locale;
import java.util.Optional;

/// The rate of warm servers under full load, and what it costs.
///
/// @param firstMinute the rate in seconds 45 to 60, see [WarmUp]
/// @param each the processor time for one operation when warm
public record Throughput(double perSecond, Optional<Double> firstMinute, ProcessorTime each) {

    public String text() {
        return String.format(
                Locale.ROOT,
                "%,.0f/s%s; µs each: JVMs %,.0f, compilers %,.0f, database %,.0f",
                perSecond,
                firstMinute
                        .map(rate -> String.format(Locale.ROOT, " (%,.0f in seconds 45 to 60)", rate))
                        .orElse(""),
                each.jvms(),
                each.compilers(),
                each.database());
    }
}
