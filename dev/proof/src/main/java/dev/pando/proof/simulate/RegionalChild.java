package dev.pando.proof.simulate;

import dev.pando.core.Call;
import dev.pando.core.ChildSpec;
import dev.pando.core.GenServer;
import dev.pando.core.Handoff;
import dev.pando.core.Pid;
import dev.pando.core.Self;
import dev.pando.core.Step;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// A child of [SimulatedRegions] that counts its calls. Its id, its spec and its state each contain a marker.
///
/// @param id the region, a slash, the marker, and a number
record RegionalChild(String id, String note)
        implements GenServer<RegionalChild.Count, RegionalChild.State>,
                Handoff<RegionalChild.State, RegionalChild.State> {

    /// Answered with the number of calls so far.
    record Count() implements Call<Integer> {}

    record State(int calls, String note) {}

    /// The processes of each child that began with `init`, in order.
    static final class Starts {
        final Map<String, List<Pid>> byId = new LinkedHashMap<>();
    }

    static ChildSpec spec(String id) {
        return ChildSpec.of(id, new RegionalChild(id, "spec of " + id));
    }

    static String regionOf(String id) {
        return id.substring(0, id.indexOf('/'));
    }

    @Override
    public List<Class<?>> resources() {
        return List.of(Starts.class);
    }

    @Override
    public State init() {
        Self.resource(Starts.class)
                .byId
                .computeIfAbsent(id, _ -> new ArrayList<>())
                .add(Self.pid());
        return new State(0, "state of " + id);
    }

    @Override
    public Step<State> handle(Count count, State state) {
        return Step.reply(count, state.calls() + 1, new State(state.calls() + 1, state.note()));
    }

    @Override
    public State export(State state) {
        return state;
    }

    @Override
    public State restore(State exported, int version) {
        return exported;
    }
}
