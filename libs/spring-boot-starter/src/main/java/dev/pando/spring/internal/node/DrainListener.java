package dev.pando.spring.internal.node;

import dev.pando.core.Application;
import dev.pando.core.Node;
import dev.pando.core.internal.lifecycle.NodeDrain;
import dev.pando.core.internal.lifecycle.NodeLifecycle;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.Ordered;

/// Drains the node as the first step of its context's shutdown. Spring's schedulers and executors refuse tasks from
/// that event on, and workers may use them until they have moved.
final class DrainListener implements ApplicationListener<ContextClosedEvent>, Ordered {

    private final ApplicationContext context;
    private final NodeDrain drain;
    private final boolean ownsNode;

    /// @param owner the type of the bean that closes the node. If a parent context has it, the node outlives this one
    DrainListener(ApplicationContext context, Node node, Class<?> owner) {
        this.context = context;
        this.drain = NodeLifecycle.of(node).drain();
        this.ownsNode = context.getBeanNamesForType(owner, false, false).length > 0;
        drain.disableSignalHook();
    }

    /// A child context publishes its event here too.
    @Override
    public void onApplicationEvent(ContextClosedEvent event) {
        if (ownsNode && event.getApplicationContext().equals(context)) {
            var _ = drain.run(Application.DEADLINE);
        }
    }

    @Override
    public boolean supportsAsyncExecution() {
        return false;
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }
}
