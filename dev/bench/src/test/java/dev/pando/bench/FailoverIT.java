package dev.pando.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.bench.child.MeasuredProcess;
import dev.pando.bench.child.NodePorts;
import dev.pando.bench.measure.Efforts;
import dev.pando.bench.measure.Findings;
import dev.pando.bench.measure.Job;
import dev.pando.bench.measure.Row;
import dev.pando.bench.measure.Sample;
import dev.pando.bench.measure.Work;
import dev.pando.tools.SomeCases;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Three nodes in operating-system processes of their own, one of which is killed.
@Tag("thorough")
@ExtendWith(SomeCases.class)
class FailoverIT {

    private final NodePorts ports = NodePorts.free(2);

    @ParameterizedTest
    @EnumSource(
            value = Work.class,
            names = {"START64", "CALL64", "KILLS"})
    void pandoReportsWhatItHasMeasured(Work work) throws Exception {
        Findings findings = run(Contender.PANDO, work);

        assertThat(findings.about()).startsWith("Pando on Java");
        assertThat(findings.samples()).isNotEmpty().noneMatch(Sample::isWrong).allSatisfy(sample -> {
            assertThat(sample.row().work()).isEqualTo(work);
            assertThat(sample.value()).isNotNegative();
        });
    }

    @Test
    void pekkoReportsWhatItHasMeasured() throws Exception {
        Findings findings = run(Contender.PEKKO_SHARDING, Work.START64);

        assertThat(findings.samples()).extracting(Sample::row).containsExactly(Row.START64_1K);
    }

    private Findings run(Contender contender, Work work) throws Exception {
        Job job = new Job(work, Efforts.TINY);
        return MeasuredProcess.run(
                List.of(command(contender, 1, job)), command(contender, NodePorts.NEAR, job), MeasuredProcess.LIMIT);
    }

    private List<String> command(Contender contender, int index, Job job) {
        return MultiNodeJvm.command(contender, index, ports, job, OptionalInt.empty());
    }
}
