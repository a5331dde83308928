package dev.pando.bench.savina;

import dev.pando.bench.measure.Load;
import dev.pando.bench.node.PandoProcess;
import dev.pando.core.Node;

/// Runs a [Program] on Pando. The process that starts the others is also the sink, teller, arbitrator or mall.
public final class PandoSavina {

    public static Load load(Node node, Program program) {
        return program.load(() -> PandoProcess.call(node, () -> switch (program) {
            case Big big -> PandoBig.run(big);
            case Banking banking -> PandoBanking.run(banking);
            case Philosophers philosophers -> PandoPhilosophers.run(philosophers);
            case Chameneos chameneos -> PandoChameneos.run(chameneos);
        }));
    }

    private PandoSavina() {}
}
