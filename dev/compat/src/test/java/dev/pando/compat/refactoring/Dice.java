package dev.pando.compat.refactoring;

import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/// Seeded random choices.
final class Dice {

    private final RandomGenerator random;

    Dice(long seed) {
        random = new SplittableRandom(seed);
    }

    /// An independent stream, so that the timing of one part of a history does not change the others.
    Dice split() {
        return new Dice(random.nextLong());
    }

    boolean oneIn(int times) {
        return random.nextInt(times) == 0;
    }

    /// Includes both bounds.
    int between(int min, int max) {
        return random.nextInt(min, max + 1);
    }

    <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
