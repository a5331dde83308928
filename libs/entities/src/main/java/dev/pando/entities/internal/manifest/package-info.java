/// Describes the types of a build, and compares them with those of others. It does no I/O.
///
/// - A `Manifest` has a `Section` for each kind. `Manifests` derives it from classes, and `ManifestText` stores it.
/// - `Comparison` has the design note. It lists the `Change`s between two builds, each with the `Evidence` by which
///   an affected value is recognized. `Fit` walks two types side by side.
/// - `BuildLog` is the sequence of a cluster's builds, from which `Renames` and `StoredNames` follow.
@NullMarked
package dev.pando.entities.internal.manifest;

import org.jspecify.annotations.NullMarked;
