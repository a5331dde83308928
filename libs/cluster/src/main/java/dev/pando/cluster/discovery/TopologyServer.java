package dev.pando.cluster.discovery;

import dev.pando.cluster.Cluster;
import dev.pando.cluster.NodeDown;
import dev.pando.cluster.NodeUp;
import dev.pando.core.Call;
import dev.pando.core.Cast;
import dev.pando.core.Exit;
import dev.pando.core.ExitReason;
import dev.pando.core.GenServer;
import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import dev.pando.core.Self;
import dev.pando.core.Signal;
import dev.pando.core.Step;
import dev.pando.core.internal.lifecycle.Join;
import dev.pando.core.internal.lifecycle.NodeLifecycle;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;

/// The process of one topology. Lookups and connection attempts run in their own processes, so it never blocks.
record TopologyServer(Topologies all, Cluster cluster, Topology topology, TopologyListener listener)
        implements GenServer<TopologyServer.Message, TopologyState>, Join.Participant {

    sealed interface Message {}

    record Status() implements Message, Call<TopologyStatus> {}

    record Problem() implements Message, Call<Optional<String>> {}

    /// A lookup is due.
    record Look() implements Message, Cast {}

    /// The strategy reports that its result has changed.
    record Changed() implements Message, Cast {}

    /// Something may be due.
    record Tick() implements Message, Cast {}

    record CheckFirstRound() implements Message, Cast {}

    record Answered(long lookup, List<Endpoint> endpoints) implements Message, Cast {}

    record NotAnswered(long lookup, String why) implements Message, Cast {}

    /// An attempt to connect has ended.
    record Tried(Endpoint endpoint, Optional<InetSocketAddress> address, Optional<NodeName> node)
            implements Message, Cast {}

    @Override
    public boolean discovers() {
        return true;
    }

    @Override
    public TopologyState init() {
        Self.trapExits(true);
        TopologyState seeker = new TopologyState(cluster, topology, listener);
        cluster.monitorNodes(Self.pid());
        seeker.start();
        NodeLifecycle.of(cluster.node()).components().register("topology " + topology.name(), all);
        return seeker;
    }

    @Override
    public Step<TopologyState> handle(Message message, TopologyState state) {
        switch (message) {
            case Status status -> {
                return Step.reply(status, state.status(), state);
            }
            case Problem problem -> {
                return Step.reply(problem, state.problem(), state);
            }
            case Look _ -> state.look();
            case Changed _ -> state.lookNow();
            case CheckFirstRound _ -> state.checkFirstRound();
            case Tick _ -> state.tick();
            case Answered(long lookup, List<Endpoint> endpoints) -> state.answered(lookup, endpoints);
            case NotAnswered(long lookup, String why) -> state.notAnswered(lookup, why);
            case Tried(Endpoint endpoint, Optional<InetSocketAddress> address, Optional<NodeName> node) ->
                state.tried(endpoint, address, node);
        }
        return Step.noReply(state);
    }

    @Override
    public Step<TopologyState> handleInfo(Signal signal, TopologyState state) {
        switch (signal) {
            case NodeUp _ -> state.joined();
            case NodeDown _ -> state.looked();
            case Exit(Pid from, ExitReason reason) -> state.ended(from, reason);
            default -> {}
        }
        return Step.noReply(state);
    }

    @Override
    public void terminate(ExitReason reason, TopologyState state) {
        cluster.demonitorNodes(Self.pid());
        state.stop();
    }
}
