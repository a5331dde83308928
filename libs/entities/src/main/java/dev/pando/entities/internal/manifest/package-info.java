/// The builds of an application with entities, which `dev.pando.core.internal.manifest` compares. It does no I/O.
///
/// - `Manifests` derives the manifest of this build from its classes.
/// - `BuildLog` is the sequence of a cluster's builds, from which `Renames` and `StoredNames` follow.
@NullMarked
package dev.pando.entities.internal.manifest;

import org.jspecify.annotations.NullMarked;
