package dev.pando.bench.donations;

import dev.pando.bench.measure.Memory;
import dev.pando.core.Call;
import dev.pando.core.GenServer;
import dev.pando.core.Name;
import dev.pando.core.Step;
import java.io.IOException;

/// Answers what its node has in memory.
record HeapMeter() implements GenServer<HeapMeter.Used, Boolean> {

    static final Name NAME = new Name("heap-meter");

    /// The bytes of the heap after a collection.
    record Used() implements Call<Long> {}

    @Override
    public Boolean init() {
        return true;
    }

    @Override
    public Step<Boolean> handle(Used used, Boolean state) throws IOException {
        return Step.reply(used, Memory.now().heap(), state);
    }
}
