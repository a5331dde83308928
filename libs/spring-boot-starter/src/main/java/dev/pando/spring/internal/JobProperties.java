package dev.pando.spring.internal;

import static java.util.Objects.requireNonNullElse;

import dev.pando.Action;
import dev.pando.Job;
import dev.pando.JobOptions;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;

/// The properties `pando.jobs.CLASS.*`, see [JobOptions].
///
/// @param attempts How often a job is tried, by default as pando.attempts says.
/// @param backOffMin Delay before the first retry, 200ms by default.
/// @param backOffMax Longest delay before a retry, 10m by default.
/// @param timeout How long an attempt may run, 1m by default.
/// @param concurrency How many may run at a time on all instances together. By default 256 on each.
/// @param rate How many attempts may start in each rate-period, on all instances together. No limit by default.
/// @param ratePeriod The period of the rate, 1s by default.
public record JobProperties(
        @Nullable Integer attempts,
        @Nullable Duration backOffMin,
        @Nullable Duration backOffMax,
        @Nullable Duration timeout,
        @Nullable Integer concurrency,
        @Nullable Integer rate,
        @Nullable Duration ratePeriod) {

    static final List<String> WITH_UNIT = List.of("back-off-min", "back-off-max", "timeout", "rate-period");

    /// Finds a class by its simple name, which may follow those of its enclosing classes. As in all properties, case
    /// and dashes do not matter.
    static Class<?> classOf(String key, Class<?>[] types) {
        List<Class<?>> jobs = Stream.of(types)
                .filter(type -> Job.class.isAssignableFrom(type) || Action.class.isAssignableFrom(type))
                .toList();
        for (Function<Class<?>, String> naming :
                List.<Function<Class<?>, String>>of(ClassUtils::getShortName, Class::getSimpleName)) {
            List<Class<?>> found = jobs.stream()
                    .filter(type -> uniform(naming.apply(type)).equals(uniform(key)))
                    .toList();
            if (found.size() == 1) {
                return found.getFirst();
            }
        }
        throw new IllegalArgumentException("'" + key + "' does not name exactly one job or action. Use one of "
                + jobs.stream()
                        .map(type -> ClassUtils.getShortName(type).replace('.', '-'))
                        .toList());
    }

    private static String uniform(String name) {
        return name.replaceAll("[-._$]", "").toLowerCase(Locale.ROOT);
    }

    JobOptions applyTo(JobOptions defaults) {
        if (rate == null && ratePeriod != null) {
            throw new IllegalArgumentException("rate-period has no effect without rate. Set both");
        }
        JobOptions options = defaults.attempts(requireNonNullElse(attempts, defaults.attempts()))
                .backOff(
                        requireNonNullElse(backOffMin, defaults.backOff().min()),
                        requireNonNullElse(backOffMax, defaults.backOff().max()))
                .timeout(requireNonNullElse(timeout, defaults.timeout()));
        options = concurrency == null ? options : options.concurrency(concurrency);
        return rate == null ? options : options.rate(rate, requireNonNullElse(ratePeriod, Duration.ofSeconds(1)));
    }
}
