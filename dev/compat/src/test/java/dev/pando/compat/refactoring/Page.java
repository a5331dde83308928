package dev.pando.compat.refactoring;

import java.util.List;

/// A generic record for the generated builds.
public record Page<T>(List<T> items) {}
