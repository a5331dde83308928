package dev.pando.horde;

import dev.pando.core.ChildSpec;
import dev.pando.core.ExitException;
import dev.pando.core.ExitReason;
import dev.pando.core.Self;

/// A child whose `init` fails with a reason of its own.
record Broken(String id) implements WorkerVariant {

    static ChildSpec spec(String id) {
        return ChildSpec.of(id, new Broken(id));
    }

    static ExitReason reason(String id) {
        return ExitReason.Other.of(id + " is broken");
    }

    @Override
    public Census init() {
        Self.resource(Census.class).tried(id, Self.node().name());
        throw new ExitException(reason(id));
    }
}
