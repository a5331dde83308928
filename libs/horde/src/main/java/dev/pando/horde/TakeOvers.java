package dev.pando.horde;

import dev.pando.core.NodeName;

/// Decides whether a child of a lost node may be started on another one. The node that would take it over calls
/// this each time it is about to start the child.
@FunctionalInterface
public interface TakeOvers {

    boolean allow(String id, NodeName from, NodeName to);
}
