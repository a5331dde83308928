package dev.pando.cluster.internal.singleton;

import dev.pando.core.ExitException;
import dev.pando.core.Node;
import dev.pando.core.Pid;
import dev.pando.core.Self;
import dev.pando.core.internal.lifecycle.NodeDrain;
import java.time.Duration;

/// A singleton's part in the drain of its node. The server keeps running, so callers here find the next holder.
record SingletonDrain(Node node, Pid server, SingletonDirectory directory) implements NodeDrain.Part {

    @Override
    public void drain(Duration limit) {
        try {
            var _ = node.call(server, new SingletonMessage.Drain(), limit);
        } catch (ExitException _) {
            // The server has stopped, or finishes when the tree stops it.
            Self.checkpoint();
        }
    }

    @Override
    public boolean runsProcesses() {
        return directory.holder().filter(node::isHere).isPresent();
    }

    @Override
    public String toString() {
        return directory.toString();
    }
}
