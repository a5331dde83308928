package dev.pando.proof.chaos.grants;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/// An endless sequence of faults, determined by a seed.
///
/// Each round has every kind once, and one more kill of the leader, to get more samples of the election time.
final class GrantsPlan {

    /// Longer than a lease, so that the names of those who are cut off or stopped are granted to others meanwhile.
    static final long HOLD_MILLIS_MIN = 6_000;

    static final int HOLD_MILLIS_SPREAD = 3_000;

    private final Random random;
    private final List<GrantsFault> kinds;
    private final int nodes;
    private final Deque<GrantsFault> turn = new ArrayDeque<>();
    private int drawn;

    GrantsPlan(long seed, List<GrantsFault> kinds, int nodes) {
        this.random = new Random(seed);
        this.kinds = List.copyOf(kinds);
        this.nodes = nodes;
    }

    GrantsCycle next() {
        if (turn.isEmpty()) {
            List<GrantsFault> all = new ArrayList<>(kinds);
            Collections.shuffle(all, random);
            turn.addAll(all);
            if (kinds.contains(GrantsFault.KILL_LEADER)) {
                turn.add(GrantsFault.KILL_LEADER);
            }
        }
        List<Integer> order =
                new ArrayList<>(IntStream.rangeClosed(1, nodes).boxed().toList());
        Collections.shuffle(order, random);
        drawn++;
        return new GrantsCycle(drawn, turn.remove(), order, HOLD_MILLIS_MIN + random.nextInt(HOLD_MILLIS_SPREAD));
    }
}
