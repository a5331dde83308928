package dev.pando.global.internal;

import dev.pando.global.internal.raft.RaftVoter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/// Holds back each membership change until a majority of the new set of voters has answered.
///
/// In Raft the new voters count as soon as the leader has written the change down. Without a majority of them the
/// leader could neither agree on the change nor take it back, and no name would be granted any more.
///
/// Confined to the process of a leader.
final class QuorumChecks {

    /// The same as the time after which the followers give up a silent leader.
    private static final long LEADER_TIMEOUT = Duration.ofMillis(1_500).toNanos();

    private final Consumer<RaftVoter> ask;
    private final Map<RaftVoter, Check> checks = new LinkedHashMap<>();

    /// @param voters the voters after the change
    /// @param then gets the reason why the change cannot be made, or empty if it can
    private record Check(
            List<RaftVoter> voters, Set<RaftVoter> silent, long untilNanos, Consumer<Optional<String>> then) {

        boolean holds() {
            return silent.size() * 2 < voters.size();
        }

        String refusal() {
            return "a majority of the voters " + names(voters) + " must answer, and " + names(silent)
                    + (silent.size() == 1 ? " does" : " do") + " not";
        }

        private static String names(Iterable<RaftVoter> voters) {
            List<String> names = new ArrayList<>();
            voters.forEach(voter -> names.add(voter.name().toString()));
            return String.join(", ", names);
        }
    }

    /// @param ask pings a voter
    QuorumChecks(Consumer<RaftVoter> ask) {
        this.ask = ask;
    }

    /// Checks a change, unless a change of the same member is being checked already.
    ///
    /// @param self the leader, which has answered
    void begin(
            RaftVoter changed, List<RaftVoter> voters, RaftVoter self, long nowNanos, Consumer<Optional<String>> then) {
        if (checks.containsKey(changed)) {
            return;
        }
        Set<RaftVoter> silent = new LinkedHashSet<>(voters);
        silent.remove(self);
        Check check = new Check(List.copyOf(voters), silent, nowNanos + LEADER_TIMEOUT, then);
        if (check.holds()) {
            then.accept(Optional.empty());
        } else {
            checks.put(changed, check);
            silent.forEach(ask);
        }
    }

    void answered(RaftVoter voter) {
        finish(check -> check.silent().remove(voter) && check.holds(), _ -> Optional.empty());
    }

    /// Pings the silent voters again, and gives up after a while.
    void tick(long nowNanos) {
        finish(check -> nowNanos - check.untilNanos() >= 0, check -> Optional.of(check.refusal()));
        checks.values().forEach(check -> check.silent().forEach(ask));
    }

    private void finish(Predicate<Check> isOver, Function<Check, Optional<String>> outcome) {
        List<Check> over = new ArrayList<>();
        checks.values().removeIf(check -> isOver.test(check) && over.add(check));
        over.forEach(check -> check.then().accept(outcome.apply(check)));
    }

    /// Drops all checks, because this voter is no longer the leader.
    void drop() {
        checks.clear();
    }
}
