package dev.pando.cluster;

import dev.pando.core.Call;

/// Work for another node: a record that is listed in the [dev.pando.core.Protocols] of both, and runs there
/// in a process of its own. See [Cluster#call].
///
/// @param <R> the type of its result, which must be serializable
public non-sealed interface Job<R> extends Call<R>, Member.Request {

    /// Does the work and returns its result, which must not be null. Runs in a process of the target node, so it
    /// can use [dev.pando.core.Self].
    ///
    /// @throws Exception on any failure. The caller gets it as the reason of an [dev.pando.core.ExitException], as
    ///     it does for a result that is not serializable
    R run() throws Exception;
}
