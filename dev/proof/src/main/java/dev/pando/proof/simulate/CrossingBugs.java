package dev.pando.proof.simulate;

import dev.pando.core.ExitException;
import dev.pando.core.ExitReason;
import dev.pando.core.Pid;
import dev.pando.core.StateNotStored;
import dev.pando.core.StateStore;
import dev.pando.core.TimerStore;
import dev.pando.core.Token;
import dev.pando.proof.simulate.SimulationSuite.Bug;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/// The bugs that can be injected into [SimulatedCrossing]: around its store, and around the start of its accounts.
final class CrossingBugs {

    static StateStore around(StateStore store, Trial trial) {
        boolean splits = trial.has(Bug.SPLIT_COMMIT);
        boolean forgets = trial.has(Bug.FORGET_STORED_ANSWERS);
        return splits || forgets ? new FaultyStore(store, splits, forgets) : store;
    }

    static BiFunction<String, Duration, Pid> around(BiFunction<String, Duration, Pid> startOrGet, Trial trial) {
        Set<String> dead = new LinkedHashSet<>();
        return (id, within) -> {
            if (dead.contains(id)) {
                throw new ExitException(new ExitReason.NoProcess(id + ", which is dead for good"));
            }
            try {
                return startOrGet.apply(id, within);
            } catch (ExitException e) {
                if (trial.has(Bug.DEAD_FOR_GOOD) && e.reason() instanceof ExitReason.Overloaded) {
                    dead.add(id);
                }
                if (trial.has(Bug.ROUTER_GIVES_UP)
                        && StateNotStored.in(e.reason()).isPresent()) {
                    throw new ExitException(ExitReason.Other.of("the store is unavailable"));
                }
                throw e;
            }
        };
    }

    /// @param splits commits the timers of a change before its state
    /// @param forgets opens a state with its last answer only
    private record FaultyStore(StateStore store, boolean splits, boolean forgets) implements StateStore {

        @Override
        public Opening open(String key, Token token, Duration timeout) {
            Opening opening = store.open(key, token, timeout);
            return forgets && opening instanceof Opening.Opened(var state, var answers) && !answers.isEmpty()
                    ? new Opening.Opened(state, List.of(answers.getLast()))
                    : opening;
        }

        @Override
        public boolean write(String key, Token token, Change change, Duration timeout) {
            return store.write(key, token, change, timeout);
        }

        @Override
        public boolean write(String key, Token token, Change change, List<Effect> effects, Duration timeout) {
            if (!splits || effects.isEmpty()) {
                return store.write(key, token, change, effects, timeout);
            }
            String other = "timers of " + token;
            store.open(other, token, timeout);
            store.write(other, token, change, effects, timeout);
            return store.write(key, token, change, timeout);
        }

        @Override
        public boolean isCurrent(String key, Token token, Duration timeout) {
            return store.isCurrent(key, token, timeout);
        }

        @Override
        public Optional<TimerStore> timers() {
            return store.timers();
        }
    }

    private CrossingBugs() {}
}
