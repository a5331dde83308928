package dev.pando.observer.entities;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.Ask;
import dev.pando.Entity;
import dev.pando.Job;
import dev.pando.Pando;
import dev.pando.RetryLaterException;
import dev.pando.core.Node;
import dev.pando.core.Self;
import dev.pando.core.Step;
import dev.pando.observer.http.HealthChecks;
import dev.pando.observer.http.HealthProblem;
import dev.pando.tools.Poll;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class JobObservationTest {

    private static final String CLASS = "JobObservationTest$Charge";

    record Order() implements Entity<Order.Start, Integer> {
        record Start(List<String> cards) implements Ask<Order, Void> {}

        @Override
        public Integer init() {
            return 0;
        }

        @Override
        public Step<Integer> handle(Start start, Integer state) {
            start.cards().forEach(card -> effects().start(new Charge(card)));
            return Step.reply(start, state);
        }
    }

    record Charge(String card) implements Job<Order.Start> {
        @Override
        public Order.Start run(String id) {
            switch (card) {
                case "broken" -> throw new IllegalStateException("the provider fails");
                case "busy" -> throw new RetryLaterException(Duration.ofDays(1));
                case "slow" -> Self.sleep(Node.FOREVER);
                default -> {}
            }
            return new Order.Start(List.of());
        }

        @Override
        public Order.Start failed(String error) {
            return new Order.Start(List.of("slow", "waiting"));
        }
    }

    @Test
    void metersCountTheJobsOfAClassAndHealthNamesItOnceNoNodeKnowsIt(@TempDir Path folder) throws Exception {
        try (Pando pando = Pando.builder(Order.class)
                .job(Charge.class, options -> options.attempts(2).concurrency(1))
                .jobShutdownTimeout(Duration.ofMillis(1))
                .start(folder)) {
            var registry = new SimpleMeterRegistry();
            EntityObserver.meters(pando).bindTo(registry);
            pando.call(new Order(), new Order.Start(List.of("good", "busy", "broken")));

            Poll.eventually(() -> {
                assertThat(List.of("attempts", "failures", "exhausted", "running"))
                        .map(name -> value(registry, name))
                        .containsExactly(4.0, 2.0, 1.0, 1.0);
                assertThat(value(registry, "lateness")).isPositive();
            });
            assertThat(EntityObserver.checks(pando).problems())
                    .extracting(HealthProblem::check)
                    .contains("entities.jobs.exhausted")
                    .doesNotContain("entities.jobs");
            for (String file : List.of("alerts.yml", "dashboard.json")) {
                String example = Files.readString(Path.of("../..", "examples", "monitoring", file));
                assertThat(Pattern.compile("pando_jobs_([a-z]+)")
                                .matcher(example)
                                .results())
                        .isNotEmpty()
                        .allSatisfy(name ->
                                assertThat(value(registry, name.group(1))).isPositive());
            }
        }
        try (Pando pando = Pando.start(folder, Order.class)) {
            HealthChecks health = EntityObserver.checks(pando);

            Poll.eventually(() -> assertThat(health.problems())
                    .filteredOn(problem -> problem.check().equals("entities.jobs"))
                    .singleElement()
                    .asString()
                    .contains(CLASS, "@WireName"));
            assertThat(health.problems())
                    .filteredOn(problem -> problem.check().equals("entities.jobs.late"))
                    .singleElement()
                    .asString()
                    .contains(CLASS, "postponed until");
        }
    }

    private static double value(MeterRegistry registry, String name) {
        return registry.get("pando.jobs." + name)
                .tag("class", CLASS)
                .meter()
                .measure()
                .iterator()
                .next()
                .getValue();
    }
}
