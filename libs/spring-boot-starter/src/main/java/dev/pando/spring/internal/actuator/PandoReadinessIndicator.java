package dev.pando.spring.internal.actuator;

import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.AvailabilityState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.health.application.ReadinessStateHealthIndicator;
import org.springframework.boot.health.contributor.Status;

/// The readiness probe: the application must accept traffic, and Pando must be up.
final class PandoReadinessIndicator extends ReadinessStateHealthIndicator {

    private final PandoHealthIndicator pando;

    PandoReadinessIndicator(ApplicationAvailability availability, PandoHealthIndicator pando) {
        super(availability);
        this.pando = pando;
    }

    @Override
    protected AvailabilityState getState(ApplicationAvailability availability) {
        boolean ready = availability.getReadinessState() == ReadinessState.ACCEPTING_TRAFFIC
                && pando.health().getStatus().equals(Status.UP);
        return ready ? ReadinessState.ACCEPTING_TRAFFIC : ReadinessState.REFUSING_TRAFFIC;
    }
}
