package dev.pando.bench.failover;

import dev.pando.bench.child.NodePorts;
import dev.pando.bench.node.PandoGenerations;
import dev.pando.bench.node.PandoMember;
import dev.pando.core.Protocols;
import dev.pando.horde.DistributedSupervisor;
import dev.pando.horde.Placement;
import dev.pando.horde.SupervisorOptions;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

/// One of several nodes with a distributed supervisor.
///
/// @param resting when no node shall take a child over: the supervisors are about to be replaced
public record PandoSupervisorNode(
        PandoMember member, PandoGenerations<DistributedSupervisor> supervisors, AtomicBoolean resting)
        implements AutoCloseable {

    /// Joins, and waits until the cluster has this number of nodes.
    public static PandoSupervisorNode join(int index, NodePorts ports, int nodes) {
        PandoMember member = PandoMember.of(
                PandoMember.name(index),
                index,
                ports,
                Protocols.of(PandoSupervisorAgent.class, PandoWorker.class, PandoNodeMonitor.class));
        AtomicBoolean resting = new AtomicBoolean();
        PandoSupervisorNode joined = new PandoSupervisorNode(
                member,
                new PandoGenerations<>(
                        member.node(),
                        0,
                        number -> DistributedSupervisor.of(
                                member.cluster(),
                                "workers" + number,
                                SupervisorOptions.of(Placement.consistentHash())
                                        .takeOvers((_, _, _) -> !resting.get())
                                        .drain(Duration.ZERO)),
                        DistributedSupervisor::childSpec),
                resting);
        // Before any other node can see this one and ask.
        member.node().start(new PandoSupervisorAgent(joined), PandoSupervisorAgent.NAME);
        member.join();
        joined.supervisors.start();
        member.await(nodes);
        return joined;
    }

    DistributedSupervisor supervisor() {
        return supervisors.current();
    }

    void rest() {
        resting.set(true);
    }

    public void renew(int generation) {
        supervisors.renew(generation);
        resting.set(false);
    }

    @Override
    public void close() {
        member.close();
    }
}
