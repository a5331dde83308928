package dev.pando.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.pando.bench.beam.Beam;
import dev.pando.bench.child.MeasuredProcess;
import dev.pando.bench.child.PortPair;
import dev.pando.bench.child.Side;
import dev.pando.bench.local.LocalMeterTest;
import dev.pando.bench.measure.Efforts;
import dev.pando.bench.measure.Findings;
import dev.pando.bench.measure.Job;
import dev.pando.bench.measure.Row;
import dev.pando.bench.measure.Sample;
import dev.pando.bench.measure.Suite;
import dev.pando.bench.measure.Work;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Two nodes in operating-system processes of their own.
class ClusterIT {

    private final PortPair ports = PortPair.free();

    private static Job job(Work work) {
        return new Job(work, Efforts.TINY);
    }

    @Test
    @Tag("thorough")
    void pandoReportsWhatItHasMeasured() throws Exception {
        Job job = job(Work.RPC1);

        Findings findings = MeasuredProcess.run(
                ClusterJvm.command(Contender.PANDO, Side.FAR, ports, job, OptionalInt.empty()),
                ClusterJvm.command(Contender.PANDO, Side.NEAR, ports, job, OptionalInt.empty()));

        assertThat(findings.about()).startsWith("Pando on Java");
        assertThat(findings.samples()).extracting(Sample::row).containsExactly(Row.RPC1, Row.RPC1_P99);
        assertThat(findings.samples())
                .allSatisfy(sample -> assertThat(sample.value()).isPositive());
    }

    @Test
    void aFarNodeThatDoesNotStartIsAFailure() {
        Job job = job(Work.RPC1);

        // The BEAM does not run on a JVM.
        assertThatThrownBy(() -> MeasuredProcess.run(
                        ClusterJvm.command(Contender.BEAM, Side.FAR, ports, job, OptionalInt.empty()),
                        ClusterJvm.command(Contender.BEAM, Side.NEAR, ports, job, OptionalInt.empty())))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("did not start");
    }

    @Test
    @Tag("thorough")
    void theBeamDoesEachWorkWhereThereIsOne() throws Exception {
        Optional<Beam> beam = Beam.compile();
        assumeThat(beam).isPresent();
        Beam erlang = beam.orElseThrow();

        for (Work work : Work.all(Suite.CLUSTER)) {
            PortPair own = PortPair.free();
            Findings findings = MeasuredProcess.run(
                    erlang.command(Side.FAR, own, job(work), OptionalInt.empty()),
                    erlang.command(Side.NEAR, own, job(work), OptionalInt.empty()));

            assertThat(findings.samples()).extracting(Sample::row).containsExactlyElementsOf(LocalMeterTest.rows(work));
        }
    }
}
