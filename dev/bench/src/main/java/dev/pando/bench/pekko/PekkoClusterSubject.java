package dev.pando.bench.pekko;

import dev.pando.bench.child.NodePorts;
import dev.pando.bench.cluster.ClusterSubject;
import dev.pando.bench.measure.Load;
import dev.pando.bench.measure.Waits;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;

/// Pekko's typed actors in two systems, over Artery.
public final class PekkoClusterSubject implements ClusterSubject {

    private final PekkoPairNode near;
    private final FlowControl pace;

    public PekkoClusterSubject(NodePorts ports, String dispatcher, FlowControl pace) {
        near = PekkoPairNode.near(ports, dispatcher);
        this.pace = pace;
    }

    @Override
    public Load call(int callers, LongConsumer took) {
        ActorRef<PekkoMessage.Ask> echo = near.echoFar();
        return operations -> PekkoRemoteCallers.run(near.actors(), callers, operations, () -> echo::tell, took);
    }

    @Override
    public Stream stream(int senders, int bytes) {
        ActorRef<PekkoMessage> counter = near.counterFar();
        PekkoMessage.Letter letter = new PekkoMessage.Letter(new byte[bytes]);
        return messages -> {
            PekkoMessage.Total before = Waits.result(send(counter, letter, 0, 1));
            List<CompletableFuture<PekkoMessage.Total>> ends = LongStream.range(0, senders)
                    .map(sender -> (messages + sender) / senders)
                    .mapToObj(share -> send(counter, letter, share, senders))
                    .toList();
            PekkoMessage.Total after = before;
            for (CompletableFuture<PekkoMessage.Total> end : ends) {
                PekkoMessage.Total total = Waits.result(end);
                after = total.letters() > after.letters() ? total : after;
            }
            long arrived = after.letters() - before.letters();
            Waits.check("bytes", arrived * bytes, after.bytes() - before.bytes());
            if (pace == FlowControl.ACKED) {
                Waits.check("messages", messages, arrived);
            }
            return arrived;
        };
    }

    private CompletableFuture<PekkoMessage.Total> send(
            ActorRef<PekkoMessage> counter, PekkoMessage.Letter letter, long times, int senders) {
        CompletableFuture<PekkoMessage.Total> end = new CompletableFuture<>();
        near.actors().start(PekkoSender.create(counter, letter, times, pace, senders, end));
        return end;
    }

    @Override
    public void close() {
        near.close();
    }
}
