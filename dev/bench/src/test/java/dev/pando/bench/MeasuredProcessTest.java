package dev.pando.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.pando.bench.beam.Beam;
import dev.pando.bench.child.MeasuredProcess;
import dev.pando.bench.measure.Efforts;
import dev.pando.bench.measure.Findings;
import dev.pando.bench.measure.Job;
import dev.pando.bench.measure.Row;
import dev.pando.bench.measure.Sample;
import dev.pando.bench.measure.Suite;
import dev.pando.bench.measure.Work;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/// Virtual machines of their own.
final class MeasuredProcessTest {

    private static final OptionalInt ONE = OptionalInt.of(1);

    @Test
    void aJvmReportsWhatItHasMeasured() throws Exception {
        Job job = new Job(Work.CALL1, Efforts.TINY);

        Findings findings = MeasuredProcess.run(LocalJvm.command(Contender.PANDO, job, ONE));

        assertThat(findings.about()).startsWith("Pando on Java");
        assertThat(findings.samples()).extracting(Sample::row).containsExactly(Row.CALL1, Row.CALL1_ALLOCATED);
    }

    @Test
    void aJvmThatFailsIsNotAFigure() {
        Job job = new Job(Work.CALL1, Efforts.TINY);

        // The BEAM does not run on a JVM.
        assertThatThrownBy(() -> MeasuredProcess.run(LocalJvm.command(Contender.BEAM, job, ONE)))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("exit code 1");
    }

    @Test
    void theBeamDoesEachWorkWhereThereIsOne() throws Exception {
        Optional<Beam> beam = Beam.compile();
        assumeThat(beam).isPresent();

        for (Work work : Work.all(Suite.LOCAL)) {
            if (work != Work.MILLION) {
                List<String> command = beam.orElseThrow().command(new Job(work, Efforts.TINY), ONE);
                assertThat(MeasuredProcess.run(command).samples())
                        .isNotEmpty()
                        .allSatisfy(sample -> assertThat(sample.row().work()).isEqualTo(work));
            }
        }
    }
}
