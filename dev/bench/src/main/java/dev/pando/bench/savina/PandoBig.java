package dev.pando.bench.savina;

import dev.pando.core.Pid;
import dev.pando.core.Self;
import java.util.List;
import java.util.stream.IntStream;

/// [Big] with plain processes.
final class PandoBig {

    private sealed interface Message {}

    private record Start(List<Pid> members) {}

    private record Ping(Pid from) implements Message {}

    private record Pong() implements Message {}

    private record Stop() implements Message {}

    private record Finished() {}

    private record Answered(int member, long pings) {}

    static long run(Big big) {
        Pid sink = Self.pid();
        List<Pid> members = IntStream.range(0, big.members())
                .mapToObj(number -> Self.spawnLink(() -> member(number, big.pings(), sink)))
                .toList();
        members.forEach(member -> Self.send(member, new Start(members)));
        members.forEach(_ -> Self.receive(Finished.class));
        members.forEach(member -> Self.send(member, new Stop()));
        long sum = 0;
        for (int i = 0; i < members.size(); i++) {
            Answered answered = Self.receive(Answered.class);
            sum += (answered.member() + 1) * answered.pings();
        }
        return sum;
    }

    private static void member(int number, int pings, Pid sink) {
        List<Pid> members = Self.receive(Start.class).members();
        Lehmer targets = Big.targets(number);
        Pid me = Self.pid();
        int left = pings;
        long answered = 0;
        Self.send(members.get(targets.next(members.size())), new Ping(me));
        while (true) {
            switch (Self.receive(Message.class)) {
                case Ping(Pid from) -> {
                    answered++;
                    Self.send(from, new Pong());
                }
                case Pong _ -> {
                    if (--left > 0) {
                        Self.send(members.get(targets.next(members.size())), new Ping(me));
                    } else {
                        Self.send(sink, new Finished());
                    }
                }
                case Stop _ -> {
                    Self.send(sink, new Answered(number, answered));
                    return;
                }
            }
        }
    }

    private PandoBig() {}
}
