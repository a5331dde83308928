package dev.pando.entities.testkit.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.entities.testkit.internal.MemoryEntityStore;
import dev.pando.entities.testkit.runtime.Journal.Mail;
import dev.pando.entities.testkit.runtime.Journal.Send;
import dev.pando.entities.testkit.runtime.Journal.SetTimer;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The database goes back in time under running nodes.
@Tag("slow")
final class RestoreTest extends RuntimeFixture {

    private List<String> nodesThatReportARestore() {
        return cluster.nodes().names().stream()
                .filter(name -> cluster.nodes()
                        .member(name)
                        .app()
                        .runtime()
                        .inspector()
                        .restore()
                        .isPresent())
                .toList();
    }

    @Test
    @Tag("quick")
    void theNextReadAndTheNextCommitSeeTheRestoredState() {
        start();
        append(ADA, "a");
        append(BOB, "b");
        MemoryEntityStore backup = cluster.tables().backup();
        append(ADA, "sends", new Send(BOB, "lost"));
        drain();

        cluster.tables().restore(backup);

        assertThat(append(BOB, "c")).isEqualTo(2);
        assertThat(read(ADA)).containsExactly("a");
        crashAndRestartAll();
        assertThat(read(BOB)).containsExactly("b", "c");
    }

    @Test
    void everyNodeReportsARestoreAndForgetsItsCacheWithoutARequest() {
        start();
        append(ADA, "a");
        MemoryEntityStore backup = cluster.tables().backup();
        append(ADA, "lost");

        cluster.tables().restore(backup);
        cluster.runFor(SECOND);

        assertThat(nodesThatReportARestore()).containsExactly("n1", "n2", "n3");
        assertThat(cluster.call(ADA, new Journal.Peek())).containsExactly("a");
    }

    @Test
    void subscribersGetAGap() {
        start();
        append(ADA, "a");
        MemoryEntityStore backup = cluster.tables().backup();
        append(ADA, "lost");
        AtomicInteger gaps = new AtomicInteger();
        cluster.runOn(
                otherThan(owner(ADA)),
                pando ->
                        pando.topic("journals", String.class).subscribe(_ -> {}).onGap(gaps::incrementAndGet));
        cluster.runFor(SECOND);
        gaps.set(0);

        cluster.tables().restore(backup);
        cluster.runFor(SECOND.multipliedBy(2));

        assertThat(gaps).hasPositiveValue();
    }

    @Test
    void aMessageThatWasLostWhileItsHandlerRanIsNotCommitted() {
        start();
        String receiver = owner(BOB);
        Journal sender = journals(20).stream()
                .filter(journal -> !owner(journal).equals(receiver))
                .findFirst()
                .orElseThrow();
        MemoryEntityStore backup = cluster.tables().backup();
        world.code.put("credit", () -> cluster.tables().restore(backup));

        append(sender, "debit", new Send(BOB, "credit"));
        await(() -> world.runs("credit") == 1);
        cluster.runFor(SECOND);

        assertThat(read(sender)).isEmpty();
        assertThat(read(BOB)).isEmpty();
    }

    @Test
    void anActionFromBeforeARestoreDoesNotSettleTheItemThatHasItsNumberNow() {
        start();
        append(ADA, "a");
        MemoryEntityStore backup = cluster.tables().backup();
        world.slow.put("mail", SECOND.multipliedBy(3));
        append(ADA, "lost", new Mail("mail"));
        await(() -> world.runs("mail") == 1);

        cluster.tables().restore(backup);
        append(ADA, "b", new SetTimer("t", SECOND.multipliedBy(5), "timer"));
        drain();

        assertThat(read(ADA)).containsExactly("a", "b", "timer");
    }

    @Test
    void emptiedTablesStartEachEntityAnew() {
        start();
        journals(20).forEach(journal -> append(journal, "a"));

        cluster.tables().restore(new MemoryEntityStore(() -> Instant.EPOCH));

        assertThat(journals(20))
                .allSatisfy(journal -> assertThat(append(journal, "b")).isOne());
    }

    @Test
    void lostAnswersLateCommitsAndCrashesAreNoRestore() {
        start();
        cluster.database().loseAnswers(SECOND.multipliedBy(3));
        cluster.database().commitLate(SECOND.multipliedBy(3));
        journals(20).forEach(journal -> append(journal, "a"));
        cluster.database().crash(SECOND);
        journals(20).forEach(journal -> append(journal, "b"));

        assertThat(nodesThatReportARestore()).isEmpty();
    }
}
