package dev.pando.bench.pekko;

import dev.pando.bench.measure.Waits;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/// Actors that call another node, each with one request at a time.
final class PekkoRemoteCallers {

    /// Waits until all requests have the correct reply.
    ///
    /// @param asked supplies each caller's target
    /// @param took receives the latency of each request, in nanoseconds
    static void run(
            PekkoActors actors,
            int callers,
            long questions,
            Supplier<Consumer<PekkoMessage.Ask>> asked,
            LongConsumer took)
            throws InterruptedException {
        List<CompletableFuture<Long>> ends = LongStream.range(0, callers)
                .map(caller -> (questions + caller) / callers)
                .filter(share -> share > 0)
                .mapToObj(share -> {
                    CompletableFuture<Long> end = new CompletableFuture<>();
                    actors.start(caller(asked.get(), share, took, end));
                    return end;
                })
                .toList();
        long answered = 0;
        for (CompletableFuture<Long> end : ends) {
            answered += Waits.result(end);
        }
        Waits.check("calls", questions, answered);
    }

    /// Sends the next request when the answer has come; the outcome is how many were answered rightly.
    private static Behavior<PekkoMessage.Answer> caller(
            Consumer<PekkoMessage.Ask> asked, long times, LongConsumer took, CompletableFuture<Long> end) {
        return Behaviors.setup(context -> {
            ActorRef<PekkoMessage.Answer> self = context.getSelf();
            // The actor's own: how many are answered, and when the last was asked.
            long[] state = {0, System.nanoTime()};
            asked.accept(new PekkoMessage.Ask(0, self));
            return Behaviors.receiveMessage(answer -> {
                took.accept(System.nanoTime() - state[1]);
                if (answer.number() != state[0]) {
                    end.completeExceptionally(
                            new IllegalStateException("answer: expected " + state[0] + ", but it is " + answer));
                    return Behaviors.stopped();
                }
                state[0]++;
                if (state[0] == times) {
                    end.complete(times);
                    return Behaviors.stopped();
                }
                state[1] = System.nanoTime();
                asked.accept(new PekkoMessage.Ask(state[0], self));
                return Behaviors.same();
            });
        });
    }

    private PekkoRemoteCallers() {}
}
