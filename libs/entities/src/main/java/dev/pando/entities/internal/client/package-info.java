/// The caller's side of a request.
///
/// `Client` serializes it, and a `Route` retries until its shard answers. One-way requests wait in a `SendQueue`.
/// `OpenRequests` numbers them all, and `RetryThrottle` limits their retries. `Await` repeats a read.
@NullMarked
package dev.pando.entities.internal.client;

import org.jspecify.annotations.NullMarked;
