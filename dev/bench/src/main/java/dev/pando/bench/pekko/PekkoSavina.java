package dev.pando.bench.pekko;

import dev.pando.bench.measure.Load;
import dev.pando.bench.measure.Waits;
import dev.pando.bench.savina.Banking;
import dev.pando.bench.savina.Big;
import dev.pando.bench.savina.Chameneos;
import dev.pando.bench.savina.Philosophers;
import dev.pando.bench.savina.Program;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.Behavior;

/// Runs a [Program] on Pekko. The parent of all other actors is also the sink, teller, arbitrator or mall.
///
/// The actors keep their state in mutable fields, so a message allocates no new behavior.
final class PekkoSavina {

    static Load load(PekkoActors actors, Program program) {
        return program.load(() -> {
            CompletableFuture<Long> result = new CompletableFuture<>();
            Behavior<?> parent = switch (program) {
                case Big big -> PekkoBig.create(big, result);
                case Banking banking -> PekkoBanking.create(banking, result);
                case Philosophers philosophers -> PekkoPhilosophers.create(philosophers, result);
                case Chameneos chameneos -> PekkoChameneos.create(chameneos, result);
            };
            actors.start(parent);
            return Waits.result(result);
        });
    }

    private PekkoSavina() {}
}
