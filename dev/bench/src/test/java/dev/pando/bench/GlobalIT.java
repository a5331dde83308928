package dev.pando.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.bench.child.MeasuredProcess;
import dev.pando.bench.child.NodePorts;
import dev.pando.bench.local.LocalMeterTest;
import dev.pando.bench.measure.Efforts;
import dev.pando.bench.measure.Findings;
import dev.pando.bench.measure.Job;
import dev.pando.bench.measure.Sample;
import dev.pando.bench.measure.Work;
import dev.pando.tools.SomeCases;
import java.nio.file.Path;
import java.util.OptionalInt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Three nodes that vote on names, in operating-system processes of their own.
@Tag("thorough")
@ExtendWith(SomeCases.class)
class GlobalIT {

    @ParameterizedTest
    @EnumSource(
            value = Work.class,
            names = {"REGISTER1", "REGISTER64", "WHEREIS", "READ64", "LEADER"})
    void pandoReportsWhatItHasMeasured(Work work, @TempDir Path logs) throws Exception {
        Findings findings = MeasuredProcess.run(VoterJvm.command(
                NodePorts.NEAR, NodePorts.free(3), logs, new Job(work, Efforts.TINY), OptionalInt.empty()));

        assertThat(findings.about()).startsWith("Pando on Java");
        assertThat(findings.samples()).extracting(Sample::row).containsExactlyElementsOf(LocalMeterTest.rows(work));
        assertThat(findings.samples())
                .allSatisfy(sample -> assertThat(sample.value()).isPositive());
    }
}
