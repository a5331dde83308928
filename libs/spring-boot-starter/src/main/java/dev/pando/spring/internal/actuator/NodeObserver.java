package dev.pando.spring.internal.actuator;

import dev.pando.Pando;
import dev.pando.core.Pid;
import dev.pando.core.Strategy;
import dev.pando.core.Supervisable;
import dev.pando.core.Supervisor;
import dev.pando.observer.CallMeters;
import dev.pando.observer.console.Console;
import dev.pando.observer.entities.EntityObserver;
import dev.pando.observer.http.HealthChecks;
import dev.pando.observer.http.HealthProblem.Severity;
import dev.pando.observer.internal.Schedules;
import dev.pando.spring.internal.PandoLifecycle;
import dev.pando.spring.internal.schedule.Scheduler;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.context.SmartLifecycle;

/// The node's health checks, meters and console. Their processes run beside the node's supervision tree, so that a
/// fault of theirs cannot end the application.
final class NodeObserver implements SmartLifecycle {

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

    private final Pando pando;
    private final @Nullable MeterRegistry meters;
    private final HealthChecks checks;
    private final Console console;
    private final boolean consoleExposed;
    private volatile @Nullable Pid supervisor;

    NodeObserver(Pando pando, @Nullable Scheduler scheduler, @Nullable MeterRegistry meters, boolean consoleExposed) {
        this.pando = pando;
        this.meters = meters;
        this.consoleExposed = consoleExposed;
        HealthChecks entities = EntityObserver.checks(pando);
        this.checks = scheduler == null
                ? entities
                : entities.check("schedules", Severity.WARNING, scheduler::problem)
                        .inhibit("database", "schedules");
        if (scheduler != null) {
            Schedules schedules = scheduler::describe;
            pando.addResource(schedules);
        }
        Console checked = EntityObserver.console(pando).health(checks);
        this.console = meters == null ? checked : checked.meters(meters);
    }

    HealthChecks checks() {
        return checks;
    }

    Console console() {
        return console;
    }

    @Override
    public void start() {
        List<Supervisable> children = new ArrayList<>();
        if (meters != null) {
            checks.bindTo(meters);
            EntityObserver.meters(pando).bindTo(meters);
            new CallMeters(pando.node()).bindTo(meters);
            children.add(EntityObserver.monitor(pando, meters));
        }
        if (consoleExposed) {
            children.add(console);
        }
        supervisor = pando.node().start(Supervisor.of(Strategy.ONE_FOR_ONE, children.toArray(Supervisable[]::new)));
    }

    @Override
    public void stop() {
        Pid running = supervisor;
        supervisor = null;
        if (running != null && !pando.node().isClosed()) {
            var _ = pando.node().stop(running, STOP_TIMEOUT);
        }
    }

    @Override
    public boolean isRunning() {
        return supervisor != null;
    }

    @Override
    public boolean isPauseable() {
        return false;
    }

    @Override
    public int getPhase() {
        return PandoLifecycle.PHASE + 1;
    }
}
