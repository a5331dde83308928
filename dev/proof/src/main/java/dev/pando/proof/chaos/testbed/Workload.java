package dev.pando.proof.chaos.testbed;

import dev.pando.core.ChildSpec;
import java.util.List;

/// The application that a testbed node runs.
public interface Workload {

    /// Starts what is there before the cluster is.
    ///
    /// @return what the node's tree has after the cluster
    List<ChildSpec> prepare();

    /// Handles a request. The scenario gets the result as JSON.
    Object answer(Request request);
}
