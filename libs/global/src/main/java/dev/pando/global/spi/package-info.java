/// Where voters keep their logs.
///
/// Start here: [Disk] is what a voter needs of one. [MemoryDisks] are those of a simulation.
@NullMarked
package dev.pando.global.spi;

import org.jspecify.annotations.NullMarked;
