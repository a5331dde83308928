package dev.pando.bench;

import dev.pando.bench.child.MeasuredJvm;
import dev.pando.bench.child.PortPair;
import dev.pando.bench.child.Side;
import dev.pando.bench.cluster.ClusterMeter;
import dev.pando.bench.cluster.ClusterSubject;
import dev.pando.bench.cluster.PandoClusterSubject;
import dev.pando.bench.cluster.PandoPairNode;
import dev.pando.bench.measure.Job;
import dev.pando.bench.pekko.FlowControl;
import dev.pando.bench.pekko.PekkoClusterSubject;
import dev.pando.bench.pekko.PekkoPairNode;
import dev.pando.bench.pekko.PekkoThreads;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;

/// The main class of a JVM that is one of two nodes.
final class ClusterJvm {

    /// How to start one, with the JDK and the class path of this one.
    static List<String> command(Contender contender, Side side, PortPair ports, Job job, OptionalInt parallelism) {
        List<String> arguments = new ArrayList<>(List.of(contender.name(), side.name()));
        arguments.addAll(ports.arguments());
        arguments.addAll(job.arguments());
        return MeasuredJvm.command(ClusterJvm.class, "-Xmx2g", arguments, parallelism);
    }

    public static void main(String[] args) {
        List<String> arguments = Arrays.asList(args);
        Contender contender = Contender.valueOf(args[0]);
        List<String> rest = arguments.subList(2, arguments.size());
        PortPair ports = PortPair.parse(rest);
        MeasuredJvm.endWithWhoStartedIt(() -> {
            switch (Side.valueOf(args[1])) {
                case FAR -> MeasuredJvm.serve(far(contender, ports));
                case NEAR -> measure(contender, ports, Job.parse(rest.subList(PortPair.ARGUMENTS, rest.size())));
            }
        });
    }

    private static void measure(Contender contender, PortPair ports, Job job) throws Exception {
        try (ClusterSubject subject = near(contender, ports)) {
            MeasuredJvm.print(subject.about(), new ClusterMeter(subject, job.effort()).measure(job.work()));
        }
    }

    private static AutoCloseable far(Contender contender, PortPair ports) {
        return switch (contender.column()) {
            case PANDO -> PandoPairNode.far(ports);
            case PEKKO -> PekkoPairNode.far(ports, dispatcher(contender));
            case BEAM, JDK -> throw new IllegalArgumentException(contender + " is not two nodes on a JVM");
        };
    }

    private static ClusterSubject near(Contender contender, PortPair ports) {
        return switch (contender.column()) {
            case PANDO -> new PandoClusterSubject(ports);
            case PEKKO ->
                new PekkoClusterSubject(
                        ports,
                        dispatcher(contender),
                        contender == Contender.PEKKO_UNPACED ? FlowControl.NONE : FlowControl.ACKED);
            case BEAM, JDK -> throw new IllegalArgumentException(contender + " is not two nodes on a JVM");
        };
    }

    private static String dispatcher(Contender contender) {
        return contender == Contender.PEKKO_PROCESSORS ? PekkoThreads.onePerProcessor() : PekkoThreads.asItComes();
    }

    private ClusterJvm() {}
}
