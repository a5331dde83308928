/// Measures how many donations a second the service takes over HTTP.
///
/// Start with [ServiceBench], whose result is a [ServiceReport]. [Wrk] sends the donations.
@NullMarked
package dev.pando.bench.service;

import org.jspecify.annotations.NullMarked;
