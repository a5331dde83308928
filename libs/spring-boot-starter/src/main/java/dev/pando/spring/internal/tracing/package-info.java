/// Connects the application's OpenTelemetry to Pando.
@NullMarked
package dev.pando.spring.internal.tracing;

import org.jspecify.annotations.NullMarked;
