package dev.pando.spring.internal;

import dev.pando.Pando;
import dev.pando.core.ExitReason;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.context.ApplicationContext;

/// Ends the application when Pando's supervision tree gives up, so that the platform restarts it. An instance
/// without its node would answer every request with an error.
public record ApplicationExit(ApplicationContext context, boolean exitJvm) implements Consumer<ExitReason> {

    private static final Logger log = LoggerFactory.getLogger(Pando.class);

    private static final int FAILURE_STATUS = 1;

    @Override
    public void accept(ExitReason reason) {
        log.error("the application ends, because Pando's supervision tree has given up; the errors above say why");
        // Closing the context waits for the node, so no thread of the node can do it. No daemon: the JVM must not end
        // with status 0 when the web server's threads have ended.
        Thread.ofPlatform().name("pando-exit").daemon(false).start(this::exit);
    }

    private void exit() {
        try {
            AvailabilityChangeEvent.publish(context, LivenessState.BROKEN);
        } finally {
            int status = SpringApplication.exit(context, () -> FAILURE_STATUS);
            if (exitJvm) {
                System.exit(status);
            }
        }
    }
}
