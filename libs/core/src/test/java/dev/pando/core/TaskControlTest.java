package dev.pando.core;

import static dev.pando.core.Steps.LIMIT;
import static dev.pando.tools.Failures.failsWith;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pando.core.Task.Outcome;
import dev.pando.tools.Failures;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// Polling and cancelling tasks, and awaiting many.
final class TaskControlTest {

    private static final ExitReason FAILED = ExitReason.Other.of("failed");
    private static final Duration SHORT = Duration.ofMillis(20);

    @AutoClose
    private final Node node = Node.start("alpha");

    /// Returns the first text that it is sent.
    private static Task<String> waiting() {
        return Task.async(() -> Self.receive(String.class));
    }

    private static Task<String> failing() {
        return Task.async(() -> {
            throw Self.exit(FAILED);
        });
    }

    private static void assertEmptyMailbox() {
        assertThat(Self.receive(Object.class, Duration.ZERO)).isEmpty();
    }

    @Test
    void pollLetsATaskGoOnAndRepeatsItsOutcome() {
        Steps.run(node, () -> {
            Task<String> task = waiting();
            assertThat(task.poll(Duration.ZERO)).isEmpty();
            assertThat(task.poll(SHORT)).isEmpty();

            Self.send(task.pid(), "done");

            assertThat(task.poll(LIMIT)).contains(new Outcome.Done<>("done"));
            assertThat(task.await(Duration.ZERO)).isEqualTo("done");
            assertThat(task.cancel()).isEqualTo(new Outcome.Done<>("done"));
        });
    }

    @Test
    void pollGivesAFailureAsAValueAndLeavesNoExit() {
        Steps.runTrappingExits(node, () -> {
            assertThat(failing().poll(LIMIT)).contains(new Outcome.Failed<>(FAILED));
            assertEmptyMailbox();
        });
    }

    @Test
    void cancelShutsATaskDownAndSparesItsOwner() {
        Pid supervisor = node.start(DynamicSupervisor.of());
        Steps.run(node, () -> {
            for (Task<String> task :
                    List.of(waiting(), Task.supervised(supervisor, () -> Self.receive(String.class)))) {
                assertThat(task.cancel()).isEqualTo(new Outcome.Failed<>(ExitReason.shutdown()));
                assertThat(node.isAlive(task.pid())).isFalse();
            }
            assertThat(waiting().cancel(Duration.ZERO)).isEqualTo(new Outcome.Failed<>(ExitReason.killed()));
            assertEmptyMailbox();
        });
        assertThat(node.crashes()).isEmpty();
    }

    @Test
    void aTaskThatTrapsExitsMayFinishAndIsKilledIfItDoesNot() {
        Steps.run(node, () -> {
            assertThat(trapping(() -> Self.receive(Exit.class).reason().toString())
                            .cancel(LIMIT))
                    .isEqualTo(new Outcome.Done<>("Shutdown[]"));
            assertThat(trapping(() -> Self.receive(String.class)).cancel(SHORT))
                    .isEqualTo(new Outcome.Failed<>(ExitReason.killed()));
        });
    }

    private static Task<String> trapping(Callable<String> body) {
        CountDownLatch traps = new CountDownLatch(1);
        Task<String> task = Task.async(() -> {
            Self.trapExits(true);
            traps.countDown();
            return body.call();
        });
        Steps.await(traps);
        return task;
    }

    @Test
    void awaitAllKeepsTheOrderOfTheTasks() {
        Steps.runTrappingExits(node, () -> {
            List<Task<Integer>> tasks =
                    IntStream.range(0, 1000).mapToObj(i -> Task.async(() -> i)).toList();

            assertThat(Task.awaitAll(tasks.reversed(), LIMIT))
                    .isEqualTo(IntStream.range(0, 1000).boxed().toList().reversed());
            assertThat(Task.awaitAll(List.of(tasks.getFirst(), tasks.getFirst()), Duration.ZERO))
                    .containsExactly(0, 0);
            assertThat(Task.awaitAll(List.<Task<String>>of(), Duration.ZERO)).isEmpty();
            assertEmptyMailbox();
        });
    }

    @Test
    void awaitAllFailsAtTheFirstFailureAndKillsTheOthers() {
        Steps.runTrappingExits(node, () -> {
            Task<String> slow = waiting();

            assertThat(Failures.reason(() -> Task.awaitAll(List.of(slow, failing()), Node.FOREVER)))
                    .isEqualTo(FAILED);

            assertThat(node.isAlive(slow.pid())).isFalse();
            assertEmptyMailbox();
        });
    }

    @Test
    void awaitAllKillsTheTasksAtItsTimeout() {
        Steps.run(node, () -> {
            List<Task<String>> tasks = List.of(waiting(), waiting());

            failsWith(ExitReason.Timeout.class, () -> Task.awaitAll(tasks, SHORT));

            assertThat(tasks).noneMatch(task -> node.isAlive(task.pid()));
        });
    }

    @Test
    void pollAllReportsEachTaskAndKillsNone() {
        Steps.runTrappingExits(node, () -> {
            List<Task<String>> tasks = List.of(waiting(), Task.async(() -> "done"), failing());
            tasks.subList(1, 3).forEach(task -> Steps.end(task.pid()));

            assertThat(Task.pollAll(tasks, SHORT))
                    .containsExactly(
                            Optional.empty(),
                            Optional.of(new Outcome.Done<>("done")),
                            Optional.of(new Outcome.Failed<>(FAILED)));
            assertThat(node.isAlive(tasks.getFirst().pid())).isTrue();
        });
    }

    @Test
    void onlyTheOwnerCanPollOrCancel() {
        Task<String> task = Steps.get(node, TaskControlTest::waiting);

        Steps.run(node, () -> {
            assertThatThrownBy(() -> task.poll(SHORT)).isInstanceOf(IllegalStateException.class);
            assertThatThrownBy(task::cancel).isInstanceOf(IllegalStateException.class);
            assertThatThrownBy(() -> Task.awaitAll(List.of(task), SHORT)).isInstanceOf(IllegalStateException.class);
        });
        assertThat(node.isAlive(task.pid())).isTrue();
    }
}
