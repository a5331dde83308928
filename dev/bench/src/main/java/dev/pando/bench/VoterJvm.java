package dev.pando.bench;

import dev.pando.bench.child.MeasuredJvm;
import dev.pando.bench.child.MeasuredProcess;
import dev.pando.bench.child.NodePorts;
import dev.pando.bench.global.GlobalMeter;
import dev.pando.bench.global.GlobalSubject;
import dev.pando.bench.global.PandoGlobalSubject;
import dev.pando.bench.measure.Job;
import dev.pando.bench.registry.PandoRegistryNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;

/// The main class of a JVM that is one of several nodes which vote. The one that measures starts the others, since it
/// kills them.
final class VoterJvm {

    private static final int ARGUMENTS = 3;

    /// How to start one, with the JDK and the class path of this one.
    ///
    /// @param logs below which the voters keep their logs
    static List<String> command(int index, NodePorts ports, Path logs, Job job, OptionalInt parallelism) {
        List<String> arguments = new ArrayList<>(List.of(String.valueOf(index), ports.argument(), logs.toString()));
        arguments.addAll(job.arguments());
        return MeasuredJvm.command(VoterJvm.class, MultiNodeJvm.HEAP, arguments, parallelism);
    }

    public static void main(String[] args) {
        int index = Integer.parseInt(args[0]);
        NodePorts ports = NodePorts.parse(args[1]);
        Path logs = Path.of(args[2]);
        Job job = Job.parse(Arrays.asList(args).subList(ARGUMENTS, args.length));
        MeasuredJvm.endWithWhoStartedIt(() -> {
            if (index == NodePorts.NEAR) {
                measure(ports, logs, job);
            } else {
                MeasuredJvm.serve(PandoRegistryNode.vote(index, ports, logs));
            }
        });
    }

    private static void measure(NodePorts ports, Path logs, Job job) throws Exception {
        PandoGlobalSubject.Voters others =
                index -> MeasuredProcess.ready(command(index, ports, logs, job, MeasuredJvm.parallelism()));
        try (GlobalSubject subject = new PandoGlobalSubject(ports, logs, others)) {
            MeasuredJvm.print(subject.about(), new GlobalMeter(subject, job.effort()).measure(job.work()));
        }
    }

    private VoterJvm() {}
}
