package dev.pando.horde;

import dev.pando.core.wire.Feature;
import dev.pando.core.wire.Requires;

/// The nodes that have one value of a label, such as `region=eu`. See [SupervisorOptions#scope(String)].
@Requires(Feature.SCOPES)
public record Scope(String label, String value) {

    @Override
    public String toString() {
        return label + "=" + value;
    }
}
