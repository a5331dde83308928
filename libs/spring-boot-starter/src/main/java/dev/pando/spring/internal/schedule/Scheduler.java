package dev.pando.spring.internal.schedule;

import dev.pando.Pando;
import dev.pando.observer.internal.Schedules;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.env.Environment;

/// Keeps a [ScheduleRunner] going for each scheduled method.
public final class Scheduler implements SmartInitializingSingleton, SmartLifecycle, DisposableBean {

    /// That of the web server's graceful shutdown, so that requests and jobs drain at the same time.
    private static final int PHASE = SmartLifecycle.DEFAULT_PHASE - 1024;

    private final Pando pando;
    private final ConfigurableListableBeanFactory beans;
    private final Environment environment;
    private volatile List<ScheduledJob> jobs = List.of();
    private volatile SortedMap<String, ScheduleRunner> runners = new TreeMap<>();
    private volatile List<Thread> threads = List.of();
    private volatile boolean running;

    public Scheduler(Pando pando, ConfigurableListableBeanFactory beans, Environment environment) {
        this.pando = pando;
        this.beans = beans;
        this.environment = environment;
    }

    @Override
    public void afterSingletonsInstantiated() {
        jobs = JobFinder.find(beans);
    }

    @Override
    public void start() {
        SortedMap<String, ScheduleRunner> started = new TreeMap<>();
        Application application = Application.of(beans, environment);
        jobs.forEach(
                job -> started.put(job.name(), new ScheduleRunner(pando, job, application, InstantSource.system())));
        for (ScheduleRunner runner : started.values()) {
            if (!runner.checkName()) {
                // Each further check would delay the start by another timeout.
                break;
            }
        }
        runners = started;
        // No daemons: as with @Scheduled, an application without a web server must outlive its main method.
        threads = started.entrySet().stream()
                .map(one -> Thread.ofPlatform()
                        .daemon(false)
                        .name("pando-schedule-" + one.getKey())
                        .start(one.getValue()))
                .toList();
        running = true;
    }

    /// Spring bounds the wait for the callback.
    @Override
    public void stop(Runnable stopped) {
        running = false;
        runners.values().forEach(ScheduleRunner::stop);
        List<Thread> stopping = threads;
        Thread.startVirtualThread(() -> {
            try {
                for (Thread thread : stopping) {
                    thread.join();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            stopped.run();
        });
    }

    @Override
    public void stop() {
        CompletableFuture<Boolean> stopped = new CompletableFuture<>();
        stop(() -> stopped.complete(true));
        stopped.join();
    }

    /// Interrupts the jobs that have outlasted the graceful shutdown.
    @Override
    public void destroy() {
        threads.forEach(Thread::interrupt);
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    @Override
    public int getPhase() {
        return PHASE;
    }

    /// Asks all schedules at once, so that their timeouts do not add up.
    public List<Schedules.Schedule> describe() {
        List<CompletableFuture<Schedules.Schedule>> asked = runners.values().stream()
                .map(runner -> CompletableFuture.supplyAsync(runner::describe, Thread::startVirtualThread))
                .toList();
        return asked.stream().map(CompletableFuture::join).toList();
    }

    /// The problems of all schedules, for health.
    public Optional<String> problem() {
        String all = runners.entrySet().stream()
                .flatMap(one -> one.getValue().problem().map(problem -> one.getKey() + ": " + problem).stream())
                .collect(Collectors.joining("; "));
        return all.isEmpty() ? Optional.empty() : Optional.of(all);
    }
}
