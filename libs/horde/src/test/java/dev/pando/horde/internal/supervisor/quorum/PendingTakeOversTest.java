package dev.pando.horde.internal.supervisor.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.core.ChildSpec;
import dev.pando.core.NodeName;
import dev.pando.core.ProcessBody;
import dev.pando.core.Token;
import dev.pando.core.wire.Payload;
import dev.pando.horde.ChildState;
import dev.pando.horde.Quorum;
import dev.pando.horde.internal.supervisor.protocol.Claim;
import dev.pando.horde.internal.supervisor.protocol.Entry;
import dev.pando.horde.internal.supervisor.protocol.Owner;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Only answers about the last claim count: a voter that has confirmed an earlier one may have met the former owner
/// since.
class PendingTakeOversTest {

    private static final Payload KEY = new Payload("x");
    private static final NodeName A = NodeName.of("a");
    private static final NodeName B = NodeName.of("b");
    private static final NodeName C = NodeName.of("c");
    private static final NodeName OWNER = NodeName.of("d");
    private static final ProcessBody BODY = () -> {};

    /// The last question to each node that can be reached.
    private final Map<NodeName, Token> questions = new LinkedHashMap<>();

    private final PendingTakeOvers takeOvers = new PendingTakeOvers(A, Quorum.of(A, B, C), this::ask);
    private boolean cut;
    private long stamp = 100;

    private Optional<Token> ask(NodeName node, Entry claimed) {
        if (cut) {
            return Optional.empty();
        }
        Token question = new Token(stamp++, A, 1);
        questions.put(node, question);
        return Optional.of(question);
    }

    private Token questionTo(NodeName node) {
        return Objects.requireNonNull(questions.get(node));
    }

    private static Entry entry(long claim, ChildState state) {
        return new Entry(
                KEY, new Claim(new Token(claim, A, 1), 1), claim, ChildSpec.of("x", BODY), state, Optional.empty());
    }

    private void claim(long claim) {
        Entry orphan = new Entry(
                KEY,
                new Claim(new Token(1, OWNER, 1), 0),
                1,
                ChildSpec.of("x", BODY),
                ChildState.LOST_OWNER,
                Optional.empty());
        takeOvers.ask(orphan, entry(claim, ChildState.STARTING));
    }

    @Test
    void countsTheVotersThatConfirm() {
        claim(10);

        assertThat(takeOvers.confirm(questionTo(B))).contains(KEY);

        assertThat(takeOvers.get(KEY).orElseThrow().by()).containsExactly(A, B);
        assertThat(questions).as("the former owner is asked, too").containsOnlyKeys(B, C, OWNER);
    }

    @Test
    void asksANodeWhoseTakeOverAVoterReports() {
        NodeName rival = NodeName.of("e");
        claim(10);
        PendingTakeOvers.TakeOver takeOver = takeOvers.get(KEY).orElseThrow();

        takeOvers.noteRival(takeOver.orphan());
        takeOvers.noteRival(takeOver.claimed().withoutOwner());
        takeOvers.noteRival(new Entry(
                KEY,
                new Claim(new Token(5, rival, 1), 1),
                5,
                ChildSpec.of("x", BODY),
                ChildState.LOST_OWNER,
                Optional.empty()));
        takeOvers.askAgain();

        assertThat(takeOver.rivals()).containsExactly(new Owner(rival, 1));
        assertThat(questions).containsKey(rival);
    }

    @Test
    void countsNoAnswerAboutAnEarlierClaim() {
        claim(10);
        Token earlier = questionTo(B);
        claim(20);

        assertThat(takeOvers.confirm(earlier)).isEmpty();

        assertThat(takeOvers.get(KEY).orElseThrow().by()).containsExactly(A);
    }

    @Test
    void asksThoseAgainThatHaveNotAnswered() {
        cut = true;
        claim(10);
        cut = false;

        takeOvers.askAgain();
        takeOvers.confirm(questionTo(B));
        questions.remove(B);
        Token first = questionTo(C);
        takeOvers.askAgain();

        assertThat(questions).containsOnlyKeys(C, OWNER).doesNotContainValue(first);
        assertThat(takeOvers.confirm(first))
                .as("a late answer to the first question")
                .contains(KEY);
    }

    @Test
    void forgetsWhatWasAskedAboutAChildThatIsGone() {
        claim(10);

        takeOvers.drop(KEY);

        assertThat(takeOvers.confirm(questionTo(B))).isEmpty();
        assertThat(takeOvers.get(KEY)).isEmpty();
    }
}
