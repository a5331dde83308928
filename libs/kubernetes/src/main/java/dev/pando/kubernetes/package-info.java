/// Finds the nodes of a cluster through the Kubernetes API. Start with [Kubernetes], a strategy for a topology.
///
/// Behind it, `KubernetesDiscovery` asks the API for each `Source` of `Member`s, and `ApiWatch` waits for changes.
/// `Api` and `ServiceAccount` say which server is asked, and as whom.
@NullMarked
package dev.pando.kubernetes;

import org.jspecify.annotations.NullMarked;
