package dev.pando.bench.savina;

/// The random number generator MINSTD. Its products fit into Erlang's small integers, so all runtimes make the same
/// choices at about the same cost.
public final class Lehmer {

    private static final long MULTIPLIER = 48_271;
    private static final long MODULUS = Integer.MAX_VALUE;

    private long state;

    /// @param seed positive
    public Lehmer(int seed) {
        state = seed;
    }

    /// A number from 0 to `bound - 1`.
    public int next(int bound) {
        state = state * MULTIPLIER % MODULUS;
        return (int) (state % bound);
    }
}
