package dev.pando.core;

import dev.pando.core.internal.ApplicationOutcome;
import dev.pando.core.internal.LogText;
import dev.pando.core.spi.Scheduler;
import dev.pando.core.spi.Shutdown;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// One run of an [Application]: the state shared by the calling thread, the leader process and the JVM's shutdown
/// hook.
final class ApplicationRun {

    /// How often the shutdown checks for a second signal.
    private static final Duration SIGNAL_POLL_INTERVAL = Duration.ofMillis(100);

    /// Extra time after the deadline for the leader to end and the node to close.
    private static final Duration GRACE = Duration.ofSeconds(1);

    private static final Logger log = LoggerFactory.getLogger(Application.class);

    private final Application application;
    private final Node node;
    private final Scheduler scheduler;
    private final Shutdown shutdown;
    private final Thread runner = Thread.currentThread();
    private boolean interrupted;
    private volatile @Nullable ApplicationOutcome ending;
    private volatile @Nullable Thread hooked;
    private volatile boolean over;

    ApplicationRun(Application application) {
        this.application = application;
        this.node = application.node();
        this.scheduler = node.host().scheduler();
        this.shutdown = node.host().shutdown();
    }

    ApplicationOutcome run() {
        // The request to stop may have come before the start.
        interrupted = Thread.interrupted();
        try {
            return runToEnd();
        } finally {
            if (interrupted) {
                runner.interrupt();
            }
        }
    }

    private ApplicationOutcome runToEnd() {
        Pid leader = node.start((ProcessBody) this::lead, ApplicationLeader.NAME);
        Optional<Shutdown.Hook> hook = shutdown.hook(() -> shutDown(leader));
        node.lifecycle().drain().disableSignalHook();
        boolean starts = hook.isPresent() && !interrupted;
        node.send(leader, starts ? ApplicationLeader.Order.START : ApplicationLeader.Order.STOP);
        ApplicationOutcome found = ending;
        while (found == null) {
            scheduler.park();
            if (Thread.interrupted()) {
                interrupted = true;
                node.send(leader, ApplicationLeader.Order.STOP);
            }
            found = ending;
        }
        log.atLevel(found.code() == Application.STOPPED ? Level.INFO : Level.ERROR)
                .log("{}: {}", node, found);
        try {
            node.close();
        } finally {
            over = true;
            wake(hooked);
            hook.ifPresent(Shutdown.Hook::withdraw);
        }
        return found;
    }

    private void lead() {
        ApplicationOutcome found = new ApplicationOutcome.CutShort("its leader ended", List.of());
        try {
            found = new ApplicationLeader(application).lead();
        } finally {
            ending = found;
            wake(runner);
        }
    }

    /// The body of the shutdown hook. The JVM ends during this method or when it returns.
    private void shutDown(Pid leader) {
        boolean signalled = shutdown.signals() > 0;
        hooked = Thread.currentThread();
        Duration time = application.effectiveDeadline().plus(GRACE);
        node.send(leader, ApplicationLeader.Order.STOP);
        long deadline = node.deadline(time);
        while (!over && shutdown.signals() < 2 && node.host().clock().nanos() - deadline < 0) {
            scheduler.parkUntil(node.deadline(SIGNAL_POLL_INTERVAL));
        }
        ApplicationOutcome known = ending;
        ApplicationOutcome found = over && known != null ? known : cutShort(leader, time);
        if (signalled || shutdown.signals() > 1) {
            shutdown.halt(found.code());
        }
    }

    private ApplicationOutcome cutShort(Pid leader, Duration time) {
        String why = shutdown.signals() > 1 ? "ended by a second signal" : "not stopped within " + LogText.time(time);
        ApplicationOutcome found = new ApplicationOutcome.CutShort(
                why, ApplicationLeader.names(ApplicationLeader.descendants(node, leader)));
        log.error("{}: {}", node, found);
        return found;
    }

    private void wake(@Nullable Thread thread) {
        if (thread != null) {
            scheduler.unpark(thread);
        }
    }
}
