package dev.pando.bench.pekko;

import dev.pando.bench.savina.Philosophers;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/// The arbitrator of [Philosophers], and the philosophers.
final class PekkoPhilosophers {

    private sealed interface Message {}

    private record Hungry(int seat) implements Message {}

    private record Release(int seat) implements Message {}

    private record Leave() implements Message {}

    private record Eat() {}

    private final Philosophers.Table table;
    private final CompletableFuture<Long> result;
    private int seated;

    static Behavior<?> create(Philosophers program, CompletableFuture<Long> result) {
        return Behaviors.<Message>setup(
                context -> Behaviors.receiveMessage(new PekkoPhilosophers(context, program, result)::receive));
    }

    private PekkoPhilosophers(ActorContext<Message> context, Philosophers program, CompletableFuture<Long> result) {
        this.result = result;
        seated = program.seats();
        List<ActorRef<Eat>> philosophers = IntStream.range(0, program.seats())
                .mapToObj(seat -> context.spawnAnonymous(Philosopher.create(seat, program.meals(), context.getSelf())))
                .toList();
        table = new Philosophers.Table(
                program.seats(), seat -> philosophers.get(seat).tell(new Eat()));
    }

    private Behavior<Message> receive(Message message) {
        switch (message) {
            case Hungry(int seat) -> table.request(seat);
            case Release(int seat) -> table.release(seat);
            case Leave _ -> {
                if (--seated == 0) {
                    result.complete(table.granted());
                    return Behaviors.stopped();
                }
            }
        }
        return Behaviors.same();
    }

    private static final class Philosopher {
        private final int seat;
        private final ActorRef<Message> arbitrator;
        private int mealsLeft;

        static Behavior<Eat> create(int seat, int meals, ActorRef<Message> arbitrator) {
            return Behaviors.setup(_ -> {
                Philosopher philosopher = new Philosopher(seat, meals, arbitrator);
                arbitrator.tell(new Hungry(seat));
                return Behaviors.receiveMessage(_ -> philosopher.eat());
            });
        }

        private Philosopher(int seat, int meals, ActorRef<Message> arbitrator) {
            this.seat = seat;
            this.mealsLeft = meals;
            this.arbitrator = arbitrator;
        }

        private Behavior<Eat> eat() {
            arbitrator.tell(new Release(seat));
            if (--mealsLeft == 0) {
                arbitrator.tell(new Leave());
                return Behaviors.stopped();
            }
            arbitrator.tell(new Hungry(seat));
            return Behaviors.same();
        }
    }
}
