package dev.pando.bench.console;

import dev.pando.bench.child.MeasuredJvm;
import dev.pando.bench.child.NodePorts;
import dev.pando.bench.local.LocalSubject;
import dev.pando.bench.local.PandoLocalSubject;
import dev.pando.bench.measure.Load;
import dev.pando.bench.measure.Work;
import dev.pando.bench.node.PandoEcho;
import dev.pando.bench.node.PandoMember;
import dev.pando.bench.node.PandoProcess;
import dev.pando.core.Node;
import dev.pando.core.Pid;
import dev.pando.core.Protocols;
import dev.pando.core.Strategy;
import dev.pando.core.Supervisor;
import dev.pando.observer.console.Console;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;

/// The main class of the JVMs: one that measures, and one that is called.
final class WatchedNode {

    private static final int FAR = 1;

    static List<String> far(NodePorts ports) {
        return command(FAR, ports, 0, Duration.ZERO);
    }

    static List<String> near(NodePorts ports, int turns, Duration turn) {
        return command(NodePorts.NEAR, ports, turns, turn);
    }

    private static List<String> command(int index, NodePorts ports, int turns, Duration turn) {
        List<String> arguments =
                List.of(String.valueOf(index), ports.argument(), String.valueOf(turns), String.valueOf(turn));
        return MeasuredJvm.command(WatchedNode.class, "-Xmx1g", arguments, OptionalInt.empty());
    }

    public static void main(String[] args) {
        int index = Integer.parseInt(args[0]);
        NodePorts ports = NodePorts.parse(args[1]);
        MeasuredJvm.endWithWhoStartedIt(() -> {
            PandoMember member = PandoMember.of(PandoMember.name(index), index, ports, Protocols.of(PandoEcho.class));
            if (index == FAR) {
                // Answers the page of the other node, and has none of its own.
                member.node().start(Supervisor.of(Strategy.ONE_FOR_ONE, Console.of(member.cluster())));
                member.join();
                MeasuredJvm.serve(member);
            } else {
                member.join();
                member.await(ConsoleBench.NODES);
                measure(member, new WatchMeter(Integer.parseInt(args[2]), Duration.parse(args[3])));
            }
        });
    }

    private static void measure(PandoMember member, WatchMeter meter) throws Exception {
        try (LocalSubject here = new PandoLocalSubject(member.node())) {
            for (Work work : List.of(Work.CALL1, Work.CAST, Work.RPC64)) {
                Load load = switch (work) {
                    case CALL1 -> here.call(1);
                    case CAST -> here.cast();
                    default -> callFar(member.node());
                };
                System.out.println(meter.measure(work, load, () -> new Watcher(member.cluster()))
                        .line());
            }
        }
    }

    private static Load callFar(Node node) {
        Pid echo = node.spawn(PandoMember.name(FAR), new PandoEcho());
        return operations ->
                PandoProcess.divide(node, Work.MANY, operations, share -> PandoEcho.ask(echo, share, _ -> {}));
    }

    private WatchedNode() {}
}
