package dev.pando.proof.chaos.children;

import dev.pando.core.Call;
import dev.pando.core.ChildSpec;
import dev.pando.core.ExitReason;
import dev.pando.core.GenServer;
import dev.pando.core.Handoff;
import dev.pando.core.Pid;
import dev.pando.core.Self;
import dev.pando.core.Step;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// A child of the supervisor of a node in a namespace: counts how often it was called, and enters
/// its birth and its end into the [ChildLog] of its node.
///
/// The count is a grow-only counter: each process of the child has a number of its own in it. So copies that meet, and
/// a state that comes twice, can be merged by taking the larger number of each process.
record Worker(String id) implements GenServer<Worker.Message, Worker.State>, Handoff<Worker.State, Worker.Counts> {

    sealed interface Message {}

    /// Counts one more.
    record Add() implements Message, Call<Added> {}

    /// Tells how many there were.
    record Read() implements Message, Call<Counts> {}

    /// The process that counted a call.
    record Added(String id, Pid pid) {}

    /// How many calls each process of the child has counted.
    record Counts(Map<Pid, Long> byProcess) {

        static final Counts NONE = new Counts(Map.of());

        Counts {
            byProcess = Map.copyOf(byProcess);
        }

        Counts plusOne(Pid pid) {
            return merge(new Counts(Map.of(pid, byProcess.getOrDefault(pid, 0L) + 1)));
        }

        Counts merge(Counts other) {
            Map<Pid, Long> merged = new TreeMap<>(byProcess);
            other.byProcess.forEach((pid, count) -> merged.merge(pid, count, Math::max));
            return new Counts(merged);
        }
    }

    /// The state of one process.
    ///
    /// @param turn see [ChildLog#turn]
    record State(ChildProcess life, Counts counts, int turn) {
        State with(Counts other) {
            return new State(life, other, turn);
        }
    }

    static String id(int number) {
        return "w-" + number;
    }

    static ChildSpec spec(String id) {
        return ChildSpec.of(id, new Worker(id));
    }

    @Override
    public List<Class<?>> resources() {
        return List.of(ChildLog.class);
    }

    @Override
    public State init() {
        return born(Counts.NONE);
    }

    private State born(Counts counts) {
        Self.trapExits(true);
        ChildLog childLog = Self.resource(ChildLog.class);
        return new State(childLog.born(id, Self.pid(), Self.token(id)), counts, childLog.turn());
    }

    @Override
    public Step<State> handle(Message message, State state) {
        State now = now(state);
        return switch (message) {
            case Add add ->
                Step.reply(add, new Added(id, Self.pid()), now.with(now.counts().plusOne(Self.pid())));
            case Read read -> Step.reply(read, now.counts(), now);
        };
    }

    private static State now(State state) {
        int turn = Self.resource(ChildLog.class).turn();
        return turn == state.turn() ? state : new State(state.life(), Counts.NONE, turn);
    }

    @Override
    public Counts export(State state) {
        return state.counts();
    }

    @Override
    public State restore(Counts exported, int version) {
        return born(exported);
    }

    @Override
    public State merge(State state, Counts other, int version) {
        return Self.resource(ChildLog.class).merges()
                ? state.with(state.counts().merge(other))
                : state;
    }

    @Override
    public void terminate(ExitReason reason, State state) {
        Self.resource(ChildLog.class).ended(state.life(), reason);
    }
}
