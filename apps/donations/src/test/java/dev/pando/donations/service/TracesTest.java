package dev.pando.donations.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.core.spi.Tracing;
import dev.pando.opentelemetry.OpenTelemetryTracing;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// What a client's trace shows of a donation.
@Timeout(60)
@Tag("slow")
final class TracesTest {

    private static final String TRACE = "4bf92f3577b34da6a3ce929d0e0e4736";
    private static final String CLIENT = "00f067aa0ba902b7";

    private final InMemorySpanExporter exporter = InMemorySpanExporter.create();
    private final OpenTelemetrySdk telemetry = OpenTelemetrySdk.builder()
            .setTracerProvider(SdkTracerProvider.builder()
                    .addSpanProcessor(SimpleSpanProcessor.create(exporter))
                    .build())
            .build();

    @AfterEach
    void close() {
        Tracing.unbind();
        telemetry.close();
    }

    @Test
    void aDonationIsInTheTraceOfTheClientUpToItsCommit() throws Exception {
        OpenTelemetryTracing.bind(telemetry);
        try (TestService service = TestService.start()) {
            var request = service.donation("traced-donation", TestService.json())
                    .header("traceparent", "00-" + TRACE + "-" + CLIENT + "-01");
            assertThat(service.send(request).status()).isEqualTo(201);
        }

        assertThat(exporter.getFinishedSpanItems())
                .extracting(SpanData::getName)
                .contains("POST /donations", "commit writes")
                .anyMatch(name -> name.endsWith(".PooledWorker/Attempt"));
        assertThat(exporter.getFinishedSpanItems())
                .extracting(SpanData::getTraceId)
                .containsOnly(TRACE);
        assertThat(exporter.getFinishedSpanItems())
                .filteredOn(span -> span.getParentSpanId().equals(CLIENT))
                .extracting(SpanData::getName)
                .containsExactly("POST /donations");
        assertThat(exporter.getFinishedSpanItems().toString()).doesNotContain("Lovelace", "traced-donation");
    }
}
