package dev.pando.spring.internal;

import dev.pando.Pando;
import org.springframework.context.SmartLifecycle;

/// Starts the node's entities, and closes the node.
public final class PandoLifecycle implements SmartLifecycle {

    /// Below the callers of entities: the web server, message listeners and task executors. Above what handlers use,
    /// such as connection factories, which are in phase 0.
    public static final int PHASE = Integer.MAX_VALUE / 4;

    private final Pando pando;
    private volatile boolean running;

    public PandoLifecycle(Pando pando) {
        this.pando = pando;
    }

    @Override
    public void start() {
        pando.startEntities();
        running = true;
    }

    @Override
    public void stop() {
        running = false;
        pando.close();
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    /// A closed node cannot start again, so it keeps running while Spring's test framework pauses a cached context.
    @Override
    public boolean isPauseable() {
        return false;
    }

    @Override
    public int getPhase() {
        return PHASE;
    }
}
