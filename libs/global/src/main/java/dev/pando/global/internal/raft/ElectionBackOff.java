package dev.pando.global.internal.raft;

import java.util.random.RandomGenerator;

/// The random part of the time for which a voter waits for votes. Its upper limit doubles with each failed election.
///
/// By itself MicroRaft adds a tenth of the fixed time at most. On a busy machine the votes take longer than that,
/// and candidates that retry at almost the same time split the vote.
final class ElectionBackOff implements RandomGenerator {

    private static final int DOUBLINGS_MAX = 6;

    private final RandomGenerator random;
    private int waits;

    ElectionBackOff(RandomGenerator random) {
        this.random = random;
    }

    /// An election has succeeded.
    void reset() {
        waits = 0;
    }

    /// MicroRaft draws nothing else.
    @Override
    public int nextInt(int bound) {
        int longest = bound << Math.min(waits, DOUBLINGS_MAX);
        waits++;
        return random.nextInt(longest);
    }

    @Override
    public long nextLong() {
        return random.nextLong();
    }
}
