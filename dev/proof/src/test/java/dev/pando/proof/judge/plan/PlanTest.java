package dev.pando.proof.judge.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.stream.LongStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PlanTest {

    @Property(tries = 300)
    void theLineOfAPlanReplaysIt(@ForAll long seed) {
        Plan plan = Plan.draw(seed);

        assertThat(Plan.parse(plan.toString())).isEqualTo(plan).isEqualTo(Plan.draw(seed));
    }

    @Test
    void seedsDrawEachPairOfOptionsThatDoNotConflict() {
        List<Plan> plans = LongStream.range(0, 5_000).mapToObj(Plan::draw).toList();

        for (Option one : Option.values()) {
            for (Option other : Option.values()) {
                assertThat(plans.stream().anyMatch(plan -> plan.has(one) && plan.has(other)))
                        .as("%s with %s", one, other)
                        .isEqualTo(!one.conflicts().contains(other)
                                && !other.conflicts().contains(one));
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "nodes=3 handof, 'handof'",
        "handler=2s, handler=2s",
        "handler, needs a number",
        "workers=0, at least 1",
        "| stop, stop n1",
        "| partition 500 n1, partition n1 500",
        "| explode n1, explode"
    })
    void aWrongLineIsRefusedByItsWrongWord(String line, String message) {
        assertThatIllegalArgumentException().isThrownBy(() -> Plan.parse(line)).withMessageContaining(message);
    }
}
