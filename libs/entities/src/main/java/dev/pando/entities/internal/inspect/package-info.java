/// Finds out why entities of one shard group are stuck, on a node of that group.
///
/// `EntityInspector` reads one entity, and `Diagnosis` says what each of its items waits for. `DeadLetterCauses`
/// groups the dead letters.
@NullMarked
package dev.pando.entities.internal.inspect;

import org.jspecify.annotations.NullMarked;
