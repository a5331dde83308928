package dev.pando.observer.console;

import java.util.List;
import java.util.Map;

/// All that a page shows live, at one moment. Never changes.
///
/// @param number higher than that of earlier ones
/// @param children by the names of their supervisors
/// @param events the last ones, oldest first
record Snapshot(long number, Overview cluster, Map<String, ChildRows> children, List<Event> events) {

    static final Snapshot NONE = new Snapshot(0, Overview.NONE, Map.of(), List.of());
}
