package dev.pando.proof.chaos.testbed;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.pando.proof.chaos.network.TalkLog;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/// With a shell in place of the node: it takes the command that would start it as arguments.
@DisabledOnOs(OS.WINDOWS)
@Timeout(30)
final class MemberTest {

    private static final NodeSettings SETTINGS = new NodeSettings(
            "node1",
            "127.0.0.1",
            NodeSettings.PORT,
            List.of(),
            List.of(),
            "secret",
            NodeSettings.Work.TALK,
            0,
            InjectedBug.NONE,
            "",
            5);

    @Test
    void aLineThatCannotBeReadIsAFaultAndTheNextOneIsHeard() throws Exception {
        History history = new History();
        String answer = new ObjectMapper()
                .writerFor(NodeLine.class)
                .writeValueAsString(new NodeLine.Answer(1, new TalkLog().snapshot(7, List.of())));
        List<String> shell = List.of("sh", "-c", "read settings; echo oops; read ask; echo '" + answer + "'; read end");

        try (Member member = Member.start(shell, SETTINGS, List.of(), "OFF", history)) {
            assertThat(member.ask(Request.What.SNAPSHOT).incarnation()).isEqualTo(7);
            assertThat(history.newFaults()).containsExactly("node1@localhost said what cannot be read: oops");
        }
    }
}
