package dev.pando.core.spi;

import java.util.random.RandomGenerator;

/// The randomness of one node. In a simulation each node has its own stream derived from the seed, so the draws of
/// one node do not affect another.
public interface Entropy {

    RandomGenerator random();
}
