/// Messages of Pando's processes in the traces of OpenTelemetry.
///
/// Start here: [dev.pando.opentelemetry.OpenTelemetryTracing#bind] is all that a program calls.
///
/// How it works: `Traces` implements the interface `Tracing` of `pando-core`, and a `MessageContext` goes along with
/// each message. `Spans` names spans, and says how they have failed.
@NullMarked
package dev.pando.opentelemetry;

import org.jspecify.annotations.NullMarked;
