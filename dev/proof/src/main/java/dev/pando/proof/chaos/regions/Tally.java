package dev.pando.proof.chaos.regions;

import dev.pando.core.Call;
import dev.pando.core.ChildSpec;
import dev.pando.core.Durability;
import dev.pando.core.DurableServer;
import dev.pando.core.Self;
import dev.pando.core.Step;

/// A durable child that counts its calls. Its id, its spec and its state each contain a marker.
///
/// @param id the region, a slash, the marker, and a unique suffix
record Tally(String id, String note) implements DurableServer<Tally.Count, Tally.State> {

    /// The marker of children that only callers in their own region ask for.
    static final String RESIDENT = "resident-marker";

    /// The marker of children that a caller in another region asks for.
    static final String VISITED = "visited-marker";

    /// Answered with the number of calls so far.
    record Count() implements Call<Integer> {}

    record State(int calls, String note) {}

    static ChildSpec spec(String id) {
        return ChildSpec.of(id, new Tally(id, "spec of " + id));
    }

    static String regionOf(String id) {
        return id.substring(0, id.indexOf('/'));
    }

    @Override
    public Durability durability() {
        return Durability.of(id);
    }

    @Override
    public State init() {
        return restore(new State(0, "state of " + id));
    }

    @Override
    public State restore(State stored) {
        new Observation(Observation.Kind.BORN, Self.node().name().name(), 0, id).print();
        return stored;
    }

    @Override
    public Step<State> handle(Count count, State state) {
        return Step.reply(count, state.calls() + 1, new State(state.calls() + 1, state.note()));
    }
}
