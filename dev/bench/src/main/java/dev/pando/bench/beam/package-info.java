/// Erlang's virtual machine in the place of Pando. [Beam] compiles the modules that lie beside it as resources,
/// and has the commands that run them.
@NullMarked
package dev.pando.bench.beam;

import org.jspecify.annotations.NullMarked;
