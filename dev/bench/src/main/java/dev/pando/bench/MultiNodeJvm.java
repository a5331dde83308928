package dev.pando.bench;

import dev.pando.bench.child.MeasuredJvm;
import dev.pando.bench.child.MeasuredProcess;
import dev.pando.bench.child.NodePorts;
import dev.pando.bench.failover.FailoverMeter;
import dev.pando.bench.failover.FailoverSubject;
import dev.pando.bench.failover.PandoFailoverSubject;
import dev.pando.bench.failover.PandoSupervisorNode;
import dev.pando.bench.failover.VictimStarter;
import dev.pando.bench.measure.Job;
import dev.pando.bench.measure.Suite;
import dev.pando.bench.pekko.PekkoClusterNode;
import dev.pando.bench.pekko.PekkoDdata;
import dev.pando.bench.pekko.PekkoFailoverSubject;
import dev.pando.bench.pekko.PekkoReceptionist;
import dev.pando.bench.pekko.PekkoRegistry;
import dev.pando.bench.pekko.PekkoRegistrySubject;
import dev.pando.bench.pekko.PekkoShardingNode;
import dev.pando.bench.registry.PandoRegistryNode;
import dev.pando.bench.registry.PandoRegistrySubject;
import dev.pando.bench.registry.RegistryMeter;
import dev.pando.bench.registry.RegistrySubject;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;

/// The main class of a JVM that is one of several nodes.
final class MultiNodeJvm {

    /// A million names fit.
    static final String HEAP = "-Xmx2g";

    /// Instead of a contender.
    private static final String NEWCOMER = "NEWCOMER";

    /// How to start one, with the JDK and the class path of this one.
    static List<String> command(Contender contender, int index, NodePorts ports, Job job, OptionalInt parallelism) {
        return command(List.of(contender.name(), String.valueOf(index), ports.argument()), job, parallelism);
    }

    /// How to start the one in which nodes come and go.
    private static AutoCloseable newcomer(NodePorts ports, int generation, Job job) throws IOException {
        List<String> arguments = List.of(NEWCOMER, String.valueOf(generation), ports.argument());
        return MeasuredProcess.beside(command(arguments, job, MeasuredJvm.parallelism()));
    }

    private static List<String> command(List<String> arguments, Job job, OptionalInt parallelism) {
        return MeasuredJvm.command(
                MultiNodeJvm.class,
                HEAP,
                Stream.concat(arguments.stream(), job.arguments().stream()).toList(),
                parallelism);
    }

    public static void main(String[] args) {
        NodePorts ports = NodePorts.parse(args[2]);
        int number = Integer.parseInt(args[1]);
        Job job = Job.parse(Arrays.asList(args).subList(3, args.length));
        MeasuredJvm.endWithWhoStartedIt(() -> {
            if (args[0].equals(NEWCOMER)) {
                PandoRegistryNode.comeAndGo(ports, number);
            } else if (number == NodePorts.NEAR) {
                measure(Contender.valueOf(args[0]), ports, job);
            } else {
                MeasuredJvm.serve(far(
                        Contender.valueOf(args[0]), number, ports, job.work().suite()));
            }
        });
    }

    private static AutoCloseable far(Contender contender, int index, NodePorts ports, Suite suite)
            throws InterruptedException {
        if (suite == Suite.FAILOVER) {
            int nodes = index == ports.newcomer() ? ports.nodes() + 1 : index;
            return contender == Contender.PANDO
                    ? PandoSupervisorNode.join(index, ports, nodes)
                    : PekkoShardingNode.join(index, ports, nodes);
        }
        return contender == Contender.PANDO
                ? PandoRegistryNode.join(index, ports)
                : PekkoClusterNode.join(index, ports, registry(contender));
    }

    private static void measure(Contender contender, NodePorts ports, Job job) throws Exception {
        switch (job.work().suite()) {
            case REGISTRY -> {
                try (RegistrySubject subject = names(contender, ports, job)) {
                    MeasuredJvm.print(subject.about(), new RegistryMeter(subject, job.effort()).measure(job.work()));
                }
            }
            case FAILOVER -> {
                try (FailoverSubject subject = workers(contender, ports, () -> victim(contender, ports, job))) {
                    MeasuredJvm.print(subject.about(), new FailoverMeter(subject, job.effort()).measure(job.work()));
                }
            }
            case LOCAL, CLUSTER -> throw new IllegalArgumentException(job.work() + " takes one node or two");
            case GLOBAL -> throw new IllegalArgumentException(job.work() + " takes voters");
        }
    }

    private static RegistrySubject names(Contender contender, NodePorts ports, Job job) throws Exception {
        return contender == Contender.PANDO
                ? new PandoRegistrySubject(ports, generation -> newcomer(ports, generation, job))
                : new PekkoRegistrySubject(ports, registry(contender));
    }

    private static FailoverSubject workers(Contender contender, NodePorts ports, VictimStarter victims)
            throws Exception {
        return contender == Contender.PANDO
                ? new PandoFailoverSubject(ports, victims)
                : new PekkoFailoverSubject(ports, victims);
    }

    /// The last node, which is there to be killed.
    private static AutoCloseable victim(Contender contender, NodePorts ports, Job job) throws IOException {
        return MeasuredProcess.ready(command(contender, ports.newcomer(), ports, job, MeasuredJvm.parallelism()));
    }

    private static PekkoRegistry registry(Contender contender) {
        return switch (contender) {
            case PEKKO_RECEPTIONIST -> new PekkoReceptionist();
            case PEKKO_DDATA -> new PekkoDdata();
            case PANDO,
                    PEKKO_SHARDING,
                    PEKKO,
                    PEKKO_PROCESSORS,
                    PEKKO_VIRTUAL,
                    PEKKO_ASK,
                    PEKKO_VIRTUAL_ASK,
                    PEKKO_UNPACED,
                    BEAM,
                    JDK -> throw new IllegalArgumentException(contender + " is no registry on a JVM beside Pando");
        };
    }

    private MultiNodeJvm() {}
}
