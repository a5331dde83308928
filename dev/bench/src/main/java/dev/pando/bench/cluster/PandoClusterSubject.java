package dev.pando.bench.cluster;

import dev.pando.bench.child.NodePorts;
import dev.pando.bench.measure.Load;
import dev.pando.bench.measure.Waits;
import dev.pando.bench.node.PandoEcho;
import dev.pando.bench.node.PandoMember;
import dev.pando.bench.node.PandoProcess;
import dev.pando.cluster.Groups;
import dev.pando.core.Node;
import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import dev.pando.core.Self;
import dev.pando.core.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Pando on two nodes over JGroups, by its public API.
public final class PandoClusterSubject implements ClusterSubject {

    private static final NodeName FAR = PandoMember.name(NodePorts.FAR);

    /// Joined last and left last, and so seen last.
    private static final String LAST = "last";

    private final PandoPairNode near;

    public PandoClusterSubject(NodePorts ports) {
        near = PandoPairNode.join(NodePorts.NEAR, ports);
    }

    private Node node() {
        return near.node();
    }

    @Override
    public Load call(int callers, LongConsumer took) {
        Pid server = node().spawn(FAR, new PandoEcho());
        return operations ->
                PandoProcess.divide(node(), callers, operations, share -> PandoEcho.ask(server, share, took));
    }

    @Override
    public Stream stream(int senders, int bytes) {
        Pid counter = node().spawn(FAR, new PandoMessageCounter());
        byte[] text = new byte[bytes];
        return messages -> {
            PandoProcess.run(node(), () -> {
                PandoMessageCounter.Total before = report(counter);
                List<Task<PandoMessageCounter.Total>> tasks = new ArrayList<>();
                for (int sender = 0; sender < senders; sender++) {
                    long share = (messages + sender) / senders;
                    tasks.add(Task.async(() -> send(counter, text, share)));
                }
                PandoMessageCounter.Total after = before;
                for (Task<PandoMessageCounter.Total> task : tasks) {
                    PandoMessageCounter.Total total = task.await(Waits.LIMIT);
                    after = total.letters() > after.letters() ? total : after;
                }
                Waits.check("messages", messages, after.letters() - before.letters());
                Waits.check("bytes", messages * bytes, after.bytes() - before.bytes());
            });
            return messages;
        };
    }

    private static PandoMessageCounter.Total send(Pid counter, byte[] text, long times) {
        for (long i = 0; i < times; i++) {
            Self.send(counter, new PandoMessageCounter.Letter(text));
        }
        return report(counter);
    }

    private static PandoMessageCounter.Total report(Pid counter) {
        Self.send(counter, new PandoMessageCounter.Report(Self.pid()));
        return Self.receive(PandoMessageCounter.Total.class);
    }

    @Override
    public Load groups(int joins) {
        return joining(IntStream.range(0, joins).mapToObj(i -> "group" + i).toList(), joins);
    }

    @Override
    public Load group(int joins) {
        return joining(IntStream.range(0, joins).mapToObj(_ -> "group").toList(), 1);
    }

    /// A process for each name joins the group of that name.
    private Load joining(List<String> names, int groups) {
        Groups pg = near.groups();
        List<Pid> pids = names.stream()
                .map(_ -> node().spawn(() -> Self.receive(PandoMessageCounter.Total.class)))
                .toList();
        return new Load() {
            @Override
            public void run(long operations) throws Exception {
                Waits.check("operations between two clearings", 1, operations);
                PandoProcess.run(node(), () -> {
                    for (int i = 0; i < names.size(); i++) {
                        pg.join(names.get(i), pids.get(i));
                    }
                    pg.join(LAST, pids.getFirst());
                    awaitFar(LAST, 1, groups + 1);
                    awaitFar(names.getFirst(), names.size() / groups, groups + 1);
                });
            }

            @Override
            public void settle() throws Exception {
                PandoProcess.run(node(), () -> {
                    for (int i = 0; i < names.size(); i++) {
                        pg.leave(names.get(i), pids.get(i));
                    }
                    pg.leave(LAST, pids.getFirst());
                    awaitFar(LAST, 0, 0);
                });
            }
        };
    }

    private static void awaitFar(String group, int members, int groups) {
        long seen = Self.call(PandoGroupWatcher.NAME.on(FAR), new PandoGroupWatcher.Await(group, members), Waits.LIMIT);
        Waits.check("groups", groups, seen);
    }

    @Override
    public void close() {
        near.close();
    }
}
