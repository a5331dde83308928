/// Measures how many donations a second the service takes over HTTP, and how soon it is ready after a start.
///
/// Start with [ServiceBench], whose result is a [ServiceReport]. [Wrk] sends the donations, and [PlainServer] is the
/// peer.
@NullMarked
package dev.pando.bench.service;

import org.jspecify.annotations.NullMarked;
