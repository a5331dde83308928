package dev.pando.compat.cluster;

import dev.pando.core.Call;
import dev.pando.core.GenServer;
import dev.pando.core.Name;
import dev.pando.core.Step;
import dev.pando.core.wire.WireName;

/// A server whose messages have other names at the caller.
record Bell() implements GenServer<Bell.Ring, Integer> {

    static final Name NAME = new Name("bell");

    record Ring(String who) implements Call<Rung> {}

    record Rung(String text, int times) {}

    /// The messages as a later release of the caller calls them.
    static final class Renamed {

        @WireName("dev.pando.compat.cluster.Bell$Ring")
        record Press(String who) implements Call<Pressed> {}

        @WireName("dev.pando.compat.cluster.Bell$Rung")
        record Pressed(String text, int times) {}

        private Renamed() {}
    }

    @Override
    public Integer init() {
        return 0;
    }

    @Override
    public Step<Integer> handle(Ring ring, Integer times) {
        return Step.reply(ring, new Rung("for " + ring.who(), times + 1), times + 1);
    }
}
