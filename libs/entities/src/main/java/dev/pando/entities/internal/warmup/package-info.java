/// Runs the code of a first call before a new node joins. `WarmUp` has the design note.
@NullMarked
package dev.pando.entities.internal.warmup;

import org.jspecify.annotations.NullMarked;
