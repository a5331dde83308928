package dev.pando.bench.topics;

import dev.pando.bench.child.MeasuredJvm;
import dev.pando.bench.child.MeasuredProcess;
import dev.pando.bench.child.NodePorts;
import dev.pando.bench.measure.Statistics;
import dev.pando.bench.measure.TopicSubject;
import dev.pando.bench.measure.Waits;
import dev.pando.bench.pekko.PekkoTopicNode;
import dev.pando.bench.topics.TopicsReport.FanOut;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Measures each contender in three fresh JVMs, of which this is also the main class. The first one starts the other
/// two, publishes one message at a time, and waits for a receipt from each node.
public final class TopicsBench {

    public static final int NODES = 3;
    public static final int MEASURED_MESSAGES = 15;

    private static final int MESSAGE_BYTES = 1024;
    private static final int WARM_UP_MESSAGES = 10;
    private static final double NANOS_PER_MILLI = 1e6;

    private enum Contender {
        CALLBACKS("Pando, callbacks"),
        SERVERS("Pando, servers"),
        PEKKO("Pekko, actors");

        final String title;

        Contender(String title) {
            this.title = title;
        }
    }

    private final Contender contender;
    private final NodePorts ports;
    private final int subscribers;
    private final int presences;
    private final Semaphore receipts = new Semaphore(0);

    private TopicsBench(Contender contender, NodePorts ports, int subscribers, int presences) {
        this.contender = contender;
        this.ports = ports;
        this.subscribers = subscribers;
        this.presences = presences;
    }

    /// Measures one contender after the other.
    ///
    /// @param subscribers on all nodes together
    /// @param presences on the node that is killed
    /// @param servers whether Pando is also measured with a server for each subscriber
    /// @throws IllegalStateException when a JVM fails
    public static TopicsReport run(int subscribers, int presences, boolean servers, Consumer<String> progress)
            throws IOException {
        List<FanOut> rows = new ArrayList<>();
        for (Contender contender : Contender.values()) {
            if (contender == Contender.SERVERS && !servers) {
                continue;
            }
            progress.accept("measuring " + contender.title);
            TopicsBench bench = new TopicsBench(contender, NodePorts.free(NODES), subscribers, presences);
            rows.addAll(MeasuredProcess.results(bench.command(NodePorts.NEAR), FanOut.class));
            progress.accept(rows.getLast().toString());
        }
        return new TopicsReport(subscribers, presences, rows);
    }

    private List<String> command(int index) {
        List<String> arguments = List.of(
                String.valueOf(index),
                contender.name(),
                ports.argument(),
                String.valueOf(subscribers),
                String.valueOf(presences));
        return MeasuredJvm.command(TopicsBench.class, "-Xmx1g", arguments, OptionalInt.empty());
    }

    public static void main(String[] args) {
        int index = Integer.parseInt(args[0]);
        TopicsBench bench = new TopicsBench(
                Contender.valueOf(args[1]),
                NodePorts.parse(args[2]),
                Integer.parseInt(args[3]),
                Integer.parseInt(args[4]));
        MeasuredJvm.run(() -> {
            if (index == NodePorts.NEAR) {
                MeasuredJvm.print(bench.measure());
            } else {
                TopicSubject _ = bench.join(index);
                // The node ends with its JVM: stopping a million subscribers would only take time.
                MeasuredJvm.serve(() -> {});
            }
        });
    }

    private TopicSubject join(int index) throws InterruptedException {
        int share = (subscribers + index) / NODES;
        return contender == Contender.PEKKO
                ? new PekkoTopicNode(index, ports, share, receipts::release)
                : new PandoTopicNode(index, ports, share, contender == Contender.SERVERS, receipts::release);
    }

    private FanOut measure() throws IOException, InterruptedException {
        try (MeasuredProcess _ = MeasuredProcess.ready(command(1));
                MeasuredProcess last = MeasuredProcess.ready(command(2))) {
            return measure(join(NodePorts.NEAR), last::close);
        }
    }

    private FanOut measure(TopicSubject subject, Runnable killLast) throws InterruptedException {
        subject.awaitNodes();
        publish(subject, WARM_UP_MESSAGES);
        long bytesBefore = bytesSent(subject);
        List<Double> millis = publish(subject, MEASURED_MESSAGES);
        long bytes = (bytesSent(subject) - bytesBefore) / MEASURED_MESSAGES;
        long ghostNanos = contender == Contender.CALLBACKS && subject instanceof PandoTopicNode pando
                ? pando.ghostTime(presences, killLast).toNanos()
                : 0;
        return new FanOut(
                contender.title,
                Statistics.median(millis),
                Collections.min(millis),
                Collections.max(millis),
                bytes,
                ghostNanos / NANOS_PER_MILLI);
    }

    private static long bytesSent(TopicSubject subject) {
        return subject instanceof PandoTopicNode pando ? pando.bytesSent() : 0;
    }

    /// Returns how many milliseconds each message took.
    private List<Double> publish(TopicSubject subject, int messages) throws InterruptedException {
        List<Double> millis = new ArrayList<>();
        for (int i = 0; i < messages; i++) {
            long start = System.nanoTime();
            subject.publish(new byte[MESSAGE_BYTES]);
            if (!receipts.tryAcquire(NODES, Waits.LIMIT.toSeconds(), TimeUnit.SECONDS)) {
                throw new IllegalStateException("message " + i + " has not reached all subscribers");
            }
            millis.add((System.nanoTime() - start) / NANOS_PER_MILLI);
        }
        return millis;
    }
}
