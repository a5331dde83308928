package dev.pando.cluster.internal.jgroups;

import dev.pando.cluster.spi.Refusal;

/// Whom the parts of the engine tell what they refused.
@FunctionalInterface
interface RefusalListener {
    void refused(Refusal kind, Object origin, String why);
}
