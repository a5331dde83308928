package dev.pando.observer.entities;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pando.Ask;
import dev.pando.Entity;
import dev.pando.Pando;
import dev.pando.core.Step;
import dev.pando.observer.http.HealthChecks;
import dev.pando.observer.http.HealthProblem;
import dev.pando.tools.Poll;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class EntityChecksTest {
    /// Stands for a release that adds a validation, which changes no type.
    private static volatile boolean strict;

    record Address(String text) {
        Address {
            if (strict && !text.isEmpty()) {
                throw new IllegalArgumentException(text + " is invalid");
            }
        }
    }

    record Customer(String id) implements Entity<Customer.Move, Address> {
        record Move(String to) implements Ask<Customer, Void> {}

        @Override
        public Address init() {
            return new Address("");
        }

        @Override
        public Step<Address> handle(Move move, Address address) {
            return Step.reply(move, new Address(move.to()));
        }
    }

    @Test
    void fewerNodesThanExpectedAreAWarning(@TempDir Path folder) {
        try (Pando pando = Pando.builder().shards(2).expectedNodes(3).start(folder)) {
            HealthChecks health = EntityObserver.checks(pando);

            Poll.eventually(() -> assertThat(health.problems())
                    .containsExactly(new HealthProblem(
                            "members", HealthProblem.Severity.WARNING, "only 1 of 3 expected nodes are connected")));
        }
    }

    @Test
    void aStateThatNoBuildCanReadIsAWarningUntilItIsErased(@TempDir Path folder) {
        try (Pando pando = Pando.builder(Customer.class).shards(2).start(folder)) {
            HealthChecks health = EntityObserver.checks(pando);
            var ada = new Customer("ada");
            pando.call(ada, new Customer.Move("London"));

            strict = true;
            assertThatThrownBy(() -> pando.call(ada, new Customer.Move(""))).hasMessageContaining("is invalid");
            Poll.eventually(() -> assertThat(health.problems())
                    .singleElement()
                    .asString()
                    .contains("entities.types", "ada")
                    .doesNotContain("London"));

            var _ = pando.erase(ada);
            Poll.eventually(() -> assertThat(health.problems()).isEmpty());
        } finally {
            strict = false;
        }
    }
}
