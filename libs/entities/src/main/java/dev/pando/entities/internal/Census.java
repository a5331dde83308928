package dev.pando.entities.internal;

import dev.pando.cluster.NodeUp;
import dev.pando.core.Call;
import dev.pando.core.GenServer;
import dev.pando.core.Name;
import dev.pando.core.Self;
import dev.pando.core.Signal;
import dev.pando.core.Step;
import java.util.Map;

/// Answers other nodes which kinds this one knows, and how many entities of each it has in memory. It also
/// makes [Gateways] see each region that connects.
record Census(EntityRuntime runtime) implements GenServer<Census.Count, Boolean> {

    static final Name NAME = new Name("entities.census");

    record Count() implements Call<Counted> {}

    record Counted(Map<String, Long> activeByKind) {}

    @Override
    public Boolean init() {
        if (runtime.kinds().hasRegional()) {
            runtime.cluster().monitorNodes(Self.pid());
            var _ = runtime.gateways().connectedRegions();
        }
        return true;
    }

    @Override
    public Step<Boolean> handleInfo(Signal signal, Boolean state) {
        if (signal instanceof NodeUp) {
            var _ = runtime.gateways().connectedRegions();
        }
        return Step.noReply(state);
    }

    @Override
    public Step<Boolean> handle(Count count, Boolean state) {
        return Step.reply(count, new Counted(runtime.activeByKind()), state);
    }
}
