package dev.pando.proof.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.proof.chaos.testbed.Invocation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
final class ChaosCommandTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
        network,   --cycles,          0 10001
        network,   --stop-seconds,    7
        registry,  --cycles,          0
        registry,  --stop-seconds,    7
        registry,  --names,           9 20001
        registry,  --nodes,           2 6
        horde,     --cycles,          0
        horde,     --stop-seconds,    7
        horde,     --children,        99 10001
        horde,     --nodes,           2 6
        horde,     --within-seconds,  0
        global,    --minutes,         0
        global,    --cycles,          0
        donations, --count,           0
        donations, --per-second,      0
        donations, --nodes,           2 6
        durable,   --seconds,         0
        durable,   --faults,          kill
        entities,  --seconds,         0
        entities,  --per-second,      0
        entities,  --faults,          kill
        regions,   --seconds,         0 121
        scale,     --nodes,           3 251
        scale,     --entries,         0 100001
        scale,     --idle-seconds,    0
        scale,     --within-seconds,  0
        scale,     --failure-seconds, 4 61
        """)
    void anInvalidValueIsAUsageErrorThatNamesTheOption(String scenario, String option, String values) {
        for (String value : values.split(" ", -1)) {
            Invocation run = Invocation.chaos(scenario + " " + option + " " + value);

            assertThat(run.exit()).isEqualTo(2);
            assertThat(run.err()).startsWith("pando: " + option);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        network --only cut-9                | --only: 'cut-9' is none of [cut-2-1, cut-2-2, cut-3-1, cut-1-1-1,
        network --only stop,CUT_3_2         | --only: cut-3-2 needs 5 nodes; there are 4 at most
        network --only stop,leave           | --only: leave is for chaos horde alone
        registry --nodes 4 --only cut-twice | --only: cut-twice needs 5 nodes; there are 4 at most
        horde --only cut-twice              | --only: cut-twice needs 5 nodes; there are 4 at most
        network --inject tell-twice         | --inject: 'tell-twice' is none of [drop-sessions, drop-signals]
        registry --inject drop-signals      | --inject: 'drop-signals' is none of [hold-ungranted, forget-grant,
        horde --inject skip-update          | --inject: 'skip-update' is none of [tell-twice, keep-loser,
        global --inject tell-twice          | --inject: 'tell-twice' is none of [forget-log, ignore-lease,
        donations --plant forget-log        | --inject: 'forget-log' is none of [answer-early, commit-late,
        donations --inject lose-journal     | --inject: lose-journal needs --split
        donations --only kill,isolate       | --only: isolate needs --split
        donations --split --quorum          | --quorum: a node with voters puts nothing into its journal
        """)
    void aFaultOrBugThatTheScenarioLacksIsAUsageError(String arguments, String message) {
        Invocation run = Invocation.chaos(arguments);

        assertThat(run.exit()).isEqualTo(2);
        assertThat(run.err()).startsWith("pando: " + message);
    }

    @Test
    void theHelpListsTheBugsOfItsScenario() {
        assertThat(Invocation.chaos("network --help").out())
                .contains("--plant", "drop-signals")
                .doesNotContain("forget");
    }
}
