package dev.pando.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.pando.bench.beam.Beam;
import dev.pando.bench.child.MeasuredProcess;
import dev.pando.bench.child.NodePorts;
import dev.pando.bench.measure.Efforts;
import dev.pando.bench.measure.Findings;
import dev.pando.bench.measure.Job;
import dev.pando.bench.measure.Row;
import dev.pando.bench.measure.Sample;
import dev.pando.bench.measure.Suite;
import dev.pando.bench.measure.Work;
import dev.pando.tools.SomeCases;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Three nodes in operating-system processes of their own, and a fourth that comes later.
@Tag("thorough")
@ExtendWith(SomeCases.class)
class RegistryIT {

    private final NodePorts ports = NodePorts.free(3);

    @ParameterizedTest
    @EnumSource(
            value = Work.class,
            names = {"REGISTER", "LOOKUP", "JOIN", "CONTEND"})
    void pandoReportsWhatItHasMeasured(Work work) throws Exception {
        Findings findings = run(index ->
                MultiNodeJvm.command(Contender.PANDO, index, ports, new Job(work, Efforts.TINY), OptionalInt.empty()));

        assertThat(findings.about()).startsWith("Pando on Java");
        assertThat(findings.samples()).isNotEmpty().allSatisfy(sample -> {
            assertThat(sample.row().work()).isEqualTo(work);
            assertThat(sample.value()).isNotNegative();
        });
    }

    @ParameterizedTest
    @EnumSource(
            value = Contender.class,
            names = {"PEKKO_RECEPTIONIST", "PEKKO_DDATA"})
    void pekkoReportsWhatItHasMeasured(Contender contender) throws Exception {
        Findings findings = run(index -> MultiNodeJvm.command(
                contender, index, ports, new Job(Work.VISIBLE, Efforts.TINY), OptionalInt.empty()));

        assertThat(findings.samples()).extracting(Sample::row).containsExactly(Row.VISIBLE_1K);
    }

    @ParameterizedTest
    @EnumSource(
            value = Suite.class,
            names = {"REGISTRY", "GLOBAL"})
    void theBeamDoesItsWorkWhereThereIsOne(Suite suite) throws Exception {
        Optional<Beam> beam = Beam.compile();
        assumeThat(beam).isPresent();

        for (Work work : Work.all(suite)) {
            if (Contender.at(work).contains(Contender.BEAM)) {
                NodePorts own = NodePorts.free(3);
                Job job = new Job(work, Efforts.TINY);
                Findings findings = run(index -> beam.orElseThrow().command(index, own, job, OptionalInt.empty()));

                assertThat(findings.samples())
                        .isNotEmpty()
                        .allSatisfy(sample -> assertThat(sample.row().work()).isEqualTo(work));
            }
        }
    }

    @Test
    void aFarNodeThatDoesNotStartIsAFailure() {
        // Bare virtual threads have no names.
        assertThatThrownBy(() -> run(index -> MultiNodeJvm.command(
                        Contender.JDK, index, ports, new Job(Work.VISIBLE, Efforts.TINY), OptionalInt.empty())))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("did not start");
    }

    private Findings run(IntFunction<List<String>> command) throws Exception {
        List<List<String>> far =
                IntStream.range(1, ports.nodes()).mapToObj(command).toList();
        return MeasuredProcess.run(far, command.apply(NodePorts.NEAR), MeasuredProcess.LIMIT);
    }
}
