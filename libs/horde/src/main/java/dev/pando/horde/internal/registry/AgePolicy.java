package dev.pando.horde.internal.registry;

import dev.pando.core.RegistryEntry;
import dev.pando.horde.ConflictPolicy;

/// Decides by the age of the registrations. Neither policy merges values.
public enum AgePolicy implements ConflictPolicy {
    KEEP_OLDEST {
        @Override
        public RegistryEntry keep(RegistryEntry older, RegistryEntry newer) {
            return older;
        }
    },
    KEEP_NEWEST {
        @Override
        public RegistryEntry keep(RegistryEntry older, RegistryEntry newer) {
            return newer;
        }
    }
}
