/// The machinery of [dev.pando.cluster.Singleton].
///
/// Start with [dev.pando.cluster.internal.singleton.SingletonServer], which runs on each node.
///
/// - **Who may run it**: `Election`, with `LeaseElection` and its `LeaseTerm` for a database, `RegistryElection`
///   for voters, and `LocalElection` for neither.
/// - **Running it**: `Candidate` starts, restarts and stops the process. `Claim` gives the process its token.
/// - **Finding it**: `SingletonPeers` exchanges `SingletonMessage.Status` with the other nodes, and publishes the
///   holder in the `SingletonDirectory`.
@NullMarked
package dev.pando.cluster.internal.singleton;

import org.jspecify.annotations.NullMarked;
