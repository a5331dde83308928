package dev.pando.bench.node;

import static dev.pando.core.Step.reply;

import dev.pando.bench.measure.Waits;
import dev.pando.core.Call;
import dev.pando.core.GenServer;
import dev.pando.core.Pid;
import dev.pando.core.Self;
import dev.pando.core.Step;
import java.util.function.LongConsumer;

/// Answers what it is asked.
public record PandoEcho() implements GenServer<PandoEcho.Ask, Long> {

    public record Ask(long number) implements Call<Long> {}

    /// How many it has answered.
    @Override
    public Long init() {
        return 0L;
    }

    @Override
    public Step<Long> handle(Ask ask, Long count) {
        return reply(ask, ask.number(), count + 1);
    }

    /// Calls an echo server repeatedly. Must run in a process.
    ///
    /// @param took receives the latency of each call, in nanoseconds
    /// @return the number of correct replies
    public static long ask(Pid echo, long times, LongConsumer took) {
        for (long i = 0; i < times; i++) {
            long start = System.nanoTime();
            long answer = Self.call(echo, new Ask(i));
            took.accept(System.nanoTime() - start);
            Waits.check("answer", i, answer);
        }
        return times;
    }
}
