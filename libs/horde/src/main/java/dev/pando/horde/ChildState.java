package dev.pando.horde;

/// The state of a child of a [DistributedSupervisor].
public enum ChildState {
    /// Its `init` is running.
    STARTING,
    /// It handles messages.
    RUNNING,
    /// Its start failed, or it backs off before a restart. Its node starts it later.
    PENDING,
    /// It is moving to another node. If its state moves, too, messages to it wait.
    HANDING_OVER,
    /// Its process is about to end: it was terminated, is passivated, or has to reload its durable state.
    STOPPING,
    /// It crashed too often in a short time. After a pause, the next request for it starts it again.
    CRASHED,
    /// Its node sees too few voters to run it, see [Quorum].
    SUSPENDED,
    /// Its node is lost, and no other node has taken it over yet.
    LOST_OWNER
}
