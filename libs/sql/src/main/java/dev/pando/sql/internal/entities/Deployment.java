package dev.pando.sql.internal.entities;

import java.util.Optional;

/// An entry in a cluster's log of builds: a build has followed another one. A rollback repeats an earlier build.
///
/// @param number counts from 1, without gaps
/// @param build the hash of its manifest
/// @param manifest only in the first entry of a build
public record Deployment(int number, String build, Optional<String> manifest) {}
