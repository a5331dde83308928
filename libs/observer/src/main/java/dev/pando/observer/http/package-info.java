/// Answers over HTTP whether a node is alive, and whether it is ready.
///
/// Start with [HttpEndpoint]. An application adds its own conditions as [ReadinessCheck]s, and more to serve as
/// [PathHandler]s, which [Tokens] protect. One that has an HTTP server serves [Probes] and handlers there.
@NullMarked
package dev.pando.observer.http;

import org.jspecify.annotations.NullMarked;
