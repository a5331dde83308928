package dev.pando.bench.cluster;

import dev.pando.bench.child.NodePorts;
import dev.pando.bench.node.PandoEcho;
import dev.pando.bench.node.PandoMember;
import dev.pando.cluster.Groups;
import dev.pando.core.Node;
import dev.pando.core.Protocols;
import dev.pando.core.Strategy;
import dev.pando.core.Supervisor;

/// One of Pando's two nodes.
public record PandoPairNode(Node node, Groups groups) implements AutoCloseable {

    /// Joins. The near node waits for its session with the far one.
    public static PandoPairNode join(int index, NodePorts ports) {
        Protocols protocols = Protocols.of(
                PandoEcho.class,
                PandoMessageCounter.class,
                PandoMessageCounter.Message.class,
                PandoMessageCounter.Total.class,
                PandoGroupWatcher.class);
        PandoMember member = PandoMember.of(PandoMember.name(index), index, ports, protocols);
        Groups groups = Groups.of(member.cluster());
        // In one supervisor, so that the other node never finds this one without groups.
        member.node().start(Supervisor.of(Strategy.ONE_FOR_ONE, member.cluster().childSpec(), groups.childSpec()));
        if (index == NodePorts.NEAR) {
            member.await(2);
        } else {
            member.node().start(new PandoGroupWatcher(groups), PandoGroupWatcher.NAME);
        }
        return new PandoPairNode(member.node(), groups);
    }

    @Override
    public void close() {
        node.close();
    }
}
