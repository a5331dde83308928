package dev.pando.horde;

/// The state of a child of a [DistributedSupervisor].
public enum ChildState {
    /// The child's `init` is running.
    STARTING,
    /// The child handles messages.
    RUNNING,
    /// The child's start failed, or the child backs off before a restart. Its node starts it later.
    PENDING,
    /// The child is moving to another node. If it takes its state along, messages to it wait.
    HANDING_OVER,
    /// The child's process is about to end: the child was terminated, is passivated, or has to reload its durable
    /// state.
    STOPPING,
    /// The child crashed too often in a short time. It restarts after a pause, see [DistributedSupervisor].
    CRASHED,
    /// The child's node sees too few voters to run children, see [Quorum].
    SUSPENDED,
    /// The child's node is lost, and no other node has taken the child over yet.
    LOST_OWNER
}
