/// Watches a cluster from one of its nodes: log, meters, hooks and health. Start with [ClusterMonitor].
///
/// - [MonitorConfig] says how many nodes are expected, and which hooks get each [Alert].
/// - [Health] and [ProcessCounts] are its answers.
/// - Behind it, `MonitorState` is the state of its process. It knows the nodes by `Membership`, and notifies
///   `AlertLog`, `MonitorMeters` and `HookCalls`.
///
/// `dev.pando.observer.http` answers whether a node is alive and ready.
@NullMarked
package dev.pando.observer;

import org.jspecify.annotations.NullMarked;
