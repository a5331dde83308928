package dev.pando.bench.pekko;

import dev.pando.bench.savina.Chameneos;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;

/// The mall of [Chameneos], and the creatures.
final class PekkoChameneos {

    private sealed interface ToCreature {}

    private sealed interface ToMall {}

    private record Meet(ActorRef<ToCreature> creature, Chameneos.Colour colour) implements ToCreature, ToMall {}

    private record Change(Chameneos.Colour colour) implements ToCreature {}

    private record Stop() implements ToCreature {}

    private record Met(long meetings) implements ToMall {}

    private final CompletableFuture<Long> result;
    private @Nullable ActorRef<ToCreature> waiting;
    private int meetingsLeft;
    private int alive;
    private long sum;

    static Behavior<?> create(Chameneos program, CompletableFuture<Long> result) {
        return Behaviors.<ToMall>setup(
                context -> Behaviors.receiveMessage(new PekkoChameneos(context, program, result)::receive));
    }

    private PekkoChameneos(ActorContext<ToMall> context, Chameneos program, CompletableFuture<Long> result) {
        this.result = result;
        meetingsLeft = program.meetings();
        alive = program.creatures();
        for (int number = 0; number < program.creatures(); number++) {
            context.spawnAnonymous(Creature.create(Chameneos.Colour.initial(number), context.getSelf()));
        }
    }

    private Behavior<ToMall> receive(ToMall message) {
        switch (message) {
            case Meet request -> pair(request);
            case Met(long meetings) -> {
                sum += meetings;
                if (--alive == 0) {
                    result.complete(sum);
                    return Behaviors.stopped();
                }
            }
        }
        return Behaviors.same();
    }

    private void pair(Meet request) {
        if (meetingsLeft == 0) {
            request.creature().tell(new Stop());
        } else if (waiting == null) {
            waiting = request.creature();
        } else {
            waiting.tell(request);
            waiting = null;
            meetingsLeft--;
        }
    }

    private static final class Creature {
        private final ActorRef<ToCreature> self;
        private final ActorRef<ToMall> mall;
        private Chameneos.Colour colour;
        private long meetings;

        static Behavior<ToCreature> create(Chameneos.Colour colour, ActorRef<ToMall> mall) {
            return Behaviors.setup(context -> {
                mall.tell(new Meet(context.getSelf(), colour));
                return Behaviors.receiveMessage(new Creature(colour, context.getSelf(), mall)::receive);
            });
        }

        private Creature(Chameneos.Colour colour, ActorRef<ToCreature> self, ActorRef<ToMall> mall) {
            this.colour = colour;
            this.self = self;
            this.mall = mall;
        }

        private Behavior<ToCreature> receive(ToCreature message) {
            switch (message) {
                case Meet partner -> {
                    colour = colour.complement(partner.colour());
                    partner.creature().tell(new Change(colour));
                }
                case Change change -> colour = change.colour();
                case Stop _ -> {
                    mall.tell(new Met(meetings));
                    return Behaviors.stopped();
                }
            }
            meetings++;
            mall.tell(new Meet(self, colour));
            return Behaviors.same();
        }
    }
}
