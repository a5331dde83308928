package dev.pando.cluster.internal.jgroups;

import dev.pando.cluster.spi.Refusal;

/// The callback with which the parts of the engine report refused input.
@FunctionalInterface
interface RefusalListener {
    void refused(Refusal kind, Object origin, String why);
}
