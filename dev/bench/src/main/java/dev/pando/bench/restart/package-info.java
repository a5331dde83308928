/// `pando bench restart` and `pando bench moves`: the latency and the cost of a graceful rolling restart.
@NullMarked
package dev.pando.bench.restart;

import org.jspecify.annotations.NullMarked;
