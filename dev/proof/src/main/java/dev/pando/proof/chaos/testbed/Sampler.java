package dev.pando.proof.chaos.testbed;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/// Tells what a node knows, each time that it has changed.
public final class Sampler {

    private static final long MILLIS = 5;
    private static final long MILLIS_MAX = 50;
    /// Where a look takes long, this many times as long is none.
    private static final int SHARE = 9;

    private final LongFunction<Optional<Sample>> look;
    private final Consumer<NodeLine> say;
    private volatile boolean anew;

    /// One that does not look yet.
    ///
    /// @param look looks, given when it did last; empty when there is nothing to be told at present
    public Sampler(LongFunction<Optional<Sample>> look, Consumer<NodeLine> say) {
        this.look = look;
        this.say = say;
    }

    public void start() {
        Thread thread = new Thread(this::lookOften, "sampler");
        thread.setDaemon(true);
        thread.start();
    }

    /// Has it tell the next time, whether something has changed or not.
    public void anew() {
        anew = true;
    }

    private void lookOften() {
        Optional<Sample> last = Optional.empty();
        long before = System.nanoTime();
        while (!Thread.currentThread().isInterrupted()) {
            long begun = System.nanoTime();
            if (anew) {
                anew = false;
                last = Optional.empty();
            }
            Optional<Sample> known = last;
            last = look.apply(before);
            last.filter(sample -> known.filter(sample::isLike).isEmpty())
                    .ifPresent(sample -> say.accept(new NodeLine.Sampled(sample)));
            before = begun;
            long took = System.nanoTime() - begun;
            try {
                Thread.sleep(Math.clamp(Duration.ofNanos(took * SHARE).toMillis(), MILLIS, MILLIS_MAX));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
