package dev.pando.bench.savina;

import dev.pando.core.Pid;
import dev.pando.core.Self;
import java.util.List;
import java.util.stream.IntStream;

/// [Philosophers] with plain processes.
final class PandoPhilosophers {

    private sealed interface Message {}

    private record Hungry(int seat) implements Message {}

    private record Release(int seat) implements Message {}

    private record Leave() implements Message {}

    private record Eat() {}

    static long run(Philosophers program) {
        Pid arbitrator = Self.pid();
        List<Pid> philosophers = IntStream.range(0, program.seats())
                .mapToObj(seat -> Self.spawnLink(() -> philosopher(seat, program.meals(), arbitrator)))
                .toList();
        Philosophers.Table table =
                new Philosophers.Table(program.seats(), seat -> Self.send(philosophers.get(seat), new Eat()));
        int seated = program.seats();
        while (seated > 0) {
            switch (Self.receive(Message.class)) {
                case Hungry(int seat) -> table.request(seat);
                case Release(int seat) -> table.release(seat);
                case Leave _ -> seated--;
            }
        }
        return table.granted();
    }

    private static void philosopher(int seat, int meals, Pid arbitrator) {
        for (int meal = 0; meal < meals; meal++) {
            Self.send(arbitrator, new Hungry(seat));
            Self.receive(Eat.class);
            Self.send(arbitrator, new Release(seat));
        }
        Self.send(arbitrator, new Leave());
    }

    private PandoPhilosophers() {}
}
