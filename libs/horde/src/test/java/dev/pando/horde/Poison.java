package dev.pando.horde;

import dev.pando.core.ChildSpec;
import dev.pando.core.Restart;
import dev.pando.core.Self;

/// A child that starts well and fails at once, each time.
record Poison(String id) implements WorkerVariant {

    /// Transient, so that it stays paused until a request comes.
    static ChildSpec spec(String id) {
        return ChildSpec.of(id, new Poison(id)).restart(Restart.TRANSIENT);
    }

    @Override
    public Census init() {
        Census census = new Worker(id).init();
        Self.cast(Self.pid(), new Worker.Fail());
        return census;
    }
}
