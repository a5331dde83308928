package dev.pando.sql;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A random job, and the daemon of Vixie cron that runs it: it wakes up each minute and looks at the wall clock. The
/// values of a field are drawn together with its text, so the model has no parser.
record VixieModel(Field minute, Field hour, Field day, Field month, Field weekday) {

    private static final List<String> MONTHS = List.of("jan feb mar apr may jun jul aug sep oct nov dec".split(" "));
    private static final List<String> WEEKDAYS = List.of("sun mon tue wed thu fri sat".split(" "));

    record Field(String text, Set<Integer> values) {

        boolean star() {
            return text.startsWith("*");
        }

        /// @param stars how often in 10 the field is a plain `*`
        /// @param near a value that the field often has
        static Field draw(RandomGenerator random, int stars, int min, int max, int near, List<String> names) {
            Set<Integer> values = new HashSet<>();
            List<String> items = new ArrayList<>();
            boolean plain = random.nextInt(10) < stars;
            for (int count = plain ? 1 : random.nextInt(1, 4); count > 0; count--) {
                int first = random.nextBoolean()
                        ? Math.clamp(near + random.nextInt(-1, 2), min, max)
                        : random.nextInt(min, max + 1);
                int last = first;
                int kind = plain ? 0 : random.nextInt(6);
                String item = spell(random, first, min, names);
                if (kind == 0) {
                    first = min;
                    last = max;
                    item = "*";
                } else if (kind <= 2) {
                    last = random.nextInt(first, max + 1);
                    item += "-" + spell(random, last, min, names);
                }
                int step = !plain && kind <= 1 ? random.nextInt(1, max + 3) : 1;
                items.add(step == 1 ? item : item + "/" + step);
                for (int value = first; value <= last; value += step) {
                    values.add(value);
                }
            }
            return new Field(String.join(",", items), values);
        }

        private static String spell(RandomGenerator random, int value, int min, List<String> names) {
            if (value - min >= names.size() || random.nextBoolean()) {
                return Integer.toString(value);
            }
            String name = names.get(value - min);
            return random.nextBoolean() ? name : name.toUpperCase(Locale.ROOT);
        }
    }

    /// A job that often has times around a local time.
    static VixieModel draw(RandomGenerator random, LocalDateTime near) {
        return new VixieModel(
                Field.draw(random, 1, 0, 59, near.getMinute(), List.of()),
                Field.draw(random, 1, 0, 23, near.getHour(), List.of()),
                Field.draw(random, 5, 1, 31, near.getDayOfMonth(), List.of()),
                Field.draw(random, 7, 1, 12, near.getMonthValue(), MONTHS),
                Field.draw(random, 5, 0, 7, near.getDayOfWeek().getValue(), WEEKDAYS));
    }

    String expression() {
        return Stream.of(minute, hour, day, month, weekday).map(Field::text).collect(Collectors.joining(" "));
    }

    /// The minutes after `start` and before `end` in which the daemon starts the job.
    List<Instant> runs(ZoneId zone, Instant start, Instant end) {
        List<Instant> runs = new ArrayList<>();
        boolean wildcard = minute.star() || hour.star();
        LocalDateTime done = LocalDateTime.ofInstant(start, zone);
        for (Instant now = start.plusSeconds(60); now.isBefore(end); now = now.plusSeconds(60)) {
            LocalDateTime clock = LocalDateTime.ofInstant(now, zone);
            long jump = Duration.between(done, clock).toMinutes();
            boolean corrected = Math.abs(jump) > 180;
            boolean due = (wildcard || corrected)
                    ? matches(clock)
                    : Stream.iterate(clock, time -> time.minus(1, ChronoUnit.MINUTES))
                            .limit(Math.max(0, jump))
                            .anyMatch(this::matches);
            if (due) {
                runs.add(now);
            }
            if (jump > 0 || corrected) {
                done = clock;
            }
        }
        return runs;
    }

    boolean matches(LocalDateTime time) {
        int dayOfWeek = time.getDayOfWeek().getValue();
        boolean byDay = day.values().contains(time.getDayOfMonth());
        boolean byWeekday =
                weekday.values().contains(dayOfWeek) || weekday.values().contains(dayOfWeek % 7);
        return minute.values().contains(time.getMinute())
                && hour.values().contains(time.getHour())
                && month.values().contains(time.getMonthValue())
                && ((day.star() || weekday.star()) ? (byDay && byWeekday) : (byDay || byWeekday));
    }
}
