/// `pando bench global`: names that a majority of the nodes grants. [GlobalMeter] measures a [GlobalSubject] from
/// one of the nodes that vote.
@NullMarked
package dev.pando.bench.global;

import org.jspecify.annotations.NullMarked;
