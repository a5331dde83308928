package dev.pando.bench.registry;

import dev.pando.bench.child.NodePorts;
import dev.pando.bench.measure.Load;
import dev.pando.bench.measure.Waits;
import dev.pando.bench.node.PandoEcho;
import dev.pando.bench.node.PandoGenerations;
import dev.pando.bench.node.PandoMember;
import dev.pando.bench.node.PandoProcess;
import dev.pando.cluster.Cluster;
import dev.pando.core.ChildSpec;
import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import dev.pando.core.Protocols;
import dev.pando.core.Registry;
import dev.pando.global.GlobalConfig;
import dev.pando.global.GlobalRegistry;
import dev.pando.horde.HordeRegistry;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;

/// One of several nodes with a registry.
///
/// @param leaving open when the node has been asked to go
public record PandoRegistryNode<R extends Registry>(
        PandoMember member, PandoGenerations<R> registries, CountDownLatch leaving) implements AutoCloseable {

    /// With a replicated registry.
    public static PandoRegistryNode<HordeRegistry> join(int index, NodePorts ports) {
        return join(PandoMember.name(index), index, ports, 0).met(index, ports);
    }

    /// With a registry for which each of the nodes votes.
    ///
    /// @param folder below which the voters keep their logs
    public static PandoRegistryNode<GlobalRegistry> vote(int index, NodePorts ports, Path folder) {
        NodeName[] voters =
                IntStream.range(0, ports.nodes()).mapToObj(PandoMember::name).toArray(NodeName[]::new);
        GlobalConfig config = GlobalConfig.voters(voters).directory(folder);
        return join(
                        PandoMember.name(index),
                        index,
                        ports,
                        0,
                        (cluster, name) -> GlobalRegistry.of(cluster, name, config),
                        GlobalRegistry::childSpec)
                .met(index, ports);
    }

    /// Joins as a new node, and as another one whenever it has been asked to go; ends with its thread.
    ///
    /// @param generation of the registry that it joins
    public static void comeAndGo(NodePorts ports, int generation) throws InterruptedException {
        for (int visit = 1; ; visit++) {
            try (var visitor = join(NodeName.of("visitor" + visit), ports.newcomer(), ports, generation)) {
                visitor.leaving.await();
            }
        }
    }

    private static PandoRegistryNode<HordeRegistry> join(NodeName name, int index, NodePorts ports, int generation) {
        return join(name, index, ports, generation, HordeRegistry::of, HordeRegistry::childSpec);
    }

    private static <R extends Registry> PandoRegistryNode<R> join(
            NodeName name,
            int index,
            NodePorts ports,
            int generation,
            BiFunction<Cluster, String, R> registry,
            Function<R, ChildSpec> childSpec) {
        PandoMember member =
                PandoMember.of(name, index, ports, Protocols.of(PandoRegistryAgent.class, PandoEcho.class));
        PandoRegistryNode<R> joined = new PandoRegistryNode<>(
                member,
                new PandoGenerations<>(
                        member.node(),
                        generation,
                        number -> registry.apply(member.cluster(), "names" + number),
                        childSpec),
                new CountDownLatch(1));
        // Before any other node can see this one and ask.
        member.node().start(new PandoRegistryAgent(joined.registries, joined.leaving), PandoRegistryAgent.NAME);
        member.join();
        joined.registries.start();
        return joined;
    }

    /// Waits until there is a session with each node before it; the first one joins last.
    private PandoRegistryNode<R> met(int index, NodePorts ports) {
        member.await(index == NodePorts.NEAR ? ports.nodes() : index);
        return this;
    }

    /// One process looks up names in turn, all of which one process holds.
    public Load lookUp(List<String> keys, Pid holder) {
        Registry registry = registries.current();
        return operations -> PandoProcess.run(member.node(), () -> {
            long found = 0;
            int next = 0;
            for (long i = 0; i < operations; i++) {
                if (registry.lookup(keys.get(next)).orElseThrow().equals(holder)) {
                    found++;
                }
                next = next + 1 < keys.size() ? next + 1 : 0;
            }
            Waits.check("names found", operations, found);
        });
    }

    @Override
    public void close() {
        member.close();
    }
}
