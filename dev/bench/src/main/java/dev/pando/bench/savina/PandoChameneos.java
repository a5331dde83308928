package dev.pando.bench.savina;

import dev.pando.core.Pid;
import dev.pando.core.Self;

/// [Chameneos] with plain processes.
final class PandoChameneos {

    private sealed interface ToCreature {}

    private sealed interface ToMall {}

    private record Meet(Pid creature, Chameneos.Colour colour) implements ToCreature, ToMall {}

    private record Change(Chameneos.Colour colour) implements ToCreature {}

    private record Stop() implements ToCreature {}

    private record Met(long meetings) implements ToMall {}

    static long run(Chameneos program) {
        Pid mall = Self.pid();
        for (int number = 0; number < program.creatures(); number++) {
            Chameneos.Colour colour = Chameneos.Colour.initial(number);
            Self.spawnLink(() -> creature(colour, mall));
        }
        for (int meeting = 0; meeting < program.meetings(); meeting++) {
            Meet waiting = Self.receive(Meet.class);
            Self.send(waiting.creature(), Self.receive(Meet.class));
        }
        long sum = 0;
        int alive = program.creatures();
        while (alive > 0) {
            switch (Self.receive(ToMall.class)) {
                case Meet late -> Self.send(late.creature(), new Stop());
                case Met(long meetings) -> {
                    sum += meetings;
                    alive--;
                }
            }
        }
        return sum;
    }

    private static void creature(Chameneos.Colour initial, Pid mall) {
        Pid me = Self.pid();
        Chameneos.Colour colour = initial;
        for (long meetings = 0; ; meetings++) {
            Self.send(mall, new Meet(me, colour));
            switch (Self.receive(ToCreature.class)) {
                case Meet partner -> {
                    colour = colour.complement(partner.colour());
                    Self.send(partner.creature(), new Change(colour));
                }
                case Change change -> colour = change.colour();
                case Stop _ -> {
                    Self.send(mall, new Met(meetings));
                    return;
                }
            }
        }
    }

    private PandoChameneos() {}
}
