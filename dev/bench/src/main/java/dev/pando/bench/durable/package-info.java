/// `pando bench durable`: how fast durable servers change their states, beside plain JDBC. Start with
/// [DurableBench].
@NullMarked
package dev.pando.bench.durable;

import org.jspecify.annotations.NullMarked;
