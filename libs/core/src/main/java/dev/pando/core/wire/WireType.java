package dev.pando.core.wire;

import java.util.List;
import java.util.Optional;

/// A type as a codec writes it, to be compared with what an earlier release wrote.
///
/// @param name see [WireNames]
/// @param members the fields of a record, or one constant of an enum (each constant has its own `WireType`); empty
///     for a value with a [ValueCodec]
/// @param required the feature that a reader needs, see [Requires]
public record WireType(String name, List<String> members, Optional<Feature> required) {}
