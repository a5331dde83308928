package dev.pando.bench.pekko;

import dev.pando.bench.savina.Big;
import dev.pando.bench.savina.Lehmer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/// The sink of [Big], and its members.
final class PekkoBig {

    private sealed interface ToMember {}

    private record Start(List<ActorRef<ToMember>> members) implements ToMember {}

    private record Ping(ActorRef<ToMember> from) implements ToMember {}

    private record Pong() implements ToMember {}

    private record Stop() implements ToMember {}

    private sealed interface ToSink {}

    private record Finished() implements ToSink {}

    private record Answered(int member, long pings) implements ToSink {}

    private final List<ActorRef<ToMember>> members;
    private final CompletableFuture<Long> result;
    private int finished;
    private int stopped;
    private long sum;

    static Behavior<?> create(Big big, CompletableFuture<Long> result) {
        return Behaviors.<ToSink>setup(
                context -> Behaviors.receiveMessage(new PekkoBig(context, big, result)::receive));
    }

    private PekkoBig(ActorContext<ToSink> context, Big big, CompletableFuture<Long> result) {
        this.result = result;
        members = IntStream.range(0, big.members())
                .mapToObj(number -> context.spawnAnonymous(Member.create(number, big.pings(), context.getSelf())))
                .toList();
        members.forEach(member -> member.tell(new Start(members)));
    }

    private Behavior<ToSink> receive(ToSink message) {
        switch (message) {
            case Finished _ -> {
                if (++finished == members.size()) {
                    members.forEach(member -> member.tell(new Stop()));
                }
            }
            case Answered(int member, long pings) -> {
                sum += (member + 1) * pings;
                if (++stopped == members.size()) {
                    result.complete(sum);
                    return Behaviors.stopped();
                }
            }
        }
        return Behaviors.same();
    }

    private static final class Member {
        private final int number;
        private final ActorRef<ToMember> self;
        private final ActorRef<ToSink> sink;
        private final Lehmer targets;
        private List<ActorRef<ToMember>> members = List.of();
        private int left;
        private long answered;

        static Behavior<ToMember> create(int number, int pings, ActorRef<ToSink> sink) {
            return Behaviors.setup(
                    context -> Behaviors.receiveMessage(new Member(number, pings, context.getSelf(), sink)::receive));
        }

        private Member(int number, int pings, ActorRef<ToMember> self, ActorRef<ToSink> sink) {
            this.number = number;
            this.left = pings;
            this.self = self;
            this.sink = sink;
            this.targets = Big.targets(number);
        }

        private Behavior<ToMember> receive(ToMember message) {
            switch (message) {
                case Start start -> {
                    members = start.members();
                    ping();
                }
                case Ping(ActorRef<ToMember> from) -> {
                    answered++;
                    from.tell(new Pong());
                }
                case Pong _ -> {
                    if (--left > 0) {
                        ping();
                    } else {
                        sink.tell(new Finished());
                    }
                }
                case Stop _ -> {
                    sink.tell(new Answered(number, answered));
                    return Behaviors.stopped();
                }
            }
            return Behaviors.same();
        }

        private void ping() {
            members.get(targets.next(members.size())).tell(new Ping(self));
        }
    }
}
