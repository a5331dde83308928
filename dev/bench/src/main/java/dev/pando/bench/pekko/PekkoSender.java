package dev.pando.bench.pekko;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/// Sends letters, and asks for the total in between or only afterwards.
final class PekkoSender {

    /// The limit of unacknowledged messages of all senders, which is below the size of Artery's outbound queue.
    private static final int OPEN_MAX = 2048;

    /// So many parts of a sender's letters are on their way at once.
    private static final int PARTS = 2;

    private static final Duration RETRY_INTERVAL = Duration.ofMillis(50);

    /// No total has come for so long.
    private static final PekkoMessage.Total NONE = new PekkoMessage.Total(-1, -1);

    private final ActorContext<PekkoMessage.Total> context;
    private final ActorRef<PekkoMessage> counter;
    private final PekkoMessage.Letter letter;
    private final CompletableFuture<PekkoMessage.Total> end;
    private final long part;
    private long left;
    private long open;

    private PekkoSender(
            ActorContext<PekkoMessage.Total> context,
            ActorRef<PekkoMessage> counter,
            PekkoMessage.Letter letter,
            CompletableFuture<PekkoMessage.Total> end,
            long part,
            long left) {
        this.context = context;
        this.counter = counter;
        this.letter = letter;
        this.end = end;
        this.part = part;
        this.left = left;
    }

    static Behavior<PekkoMessage.Total> create(
            ActorRef<PekkoMessage> counter,
            PekkoMessage.Letter letter,
            long times,
            FlowControl pace,
            int senders,
            CompletableFuture<PekkoMessage.Total> end) {
        return Behaviors.setup(context -> switch (pace) {
            case ACKED -> new PekkoSender(context, counter, letter, end, OPEN_MAX / PARTS / senders, times).acked();
            case NONE -> new PekkoSender(context, counter, letter, end, times, times).unpaced();
        });
    }

    private Behavior<PekkoMessage.Total> acked() {
        do {
            sendPart();
        } while (left > 0 && open < PARTS);
        return Behaviors.receiveMessage(total -> {
            open--;
            if (left > 0) {
                sendPart();
            } else if (open == 0) {
                return done(total);
            }
            return Behaviors.same();
        });
    }

    private void sendPart() {
        sendLetters();
        counter.tell(new PekkoMessage.Report(context.getSelf()));
        open++;
    }

    private void sendLetters() {
        long now = Math.min(part, left);
        for (long i = 0; i < now; i++) {
            counter.tell(letter);
        }
        left -= now;
    }

    /// The request for the total can be lost like any other message, so it is retried.
    private Behavior<PekkoMessage.Total> unpaced() {
        sendLetters();
        counter.tell(new PekkoMessage.Report(context.getSelf()));
        context.setReceiveTimeout(RETRY_INTERVAL, NONE);
        return Behaviors.receiveMessage(total -> {
            if (total.equals(NONE)) {
                counter.tell(new PekkoMessage.Report(context.getSelf()));
                return Behaviors.same();
            }
            return done(total);
        });
    }

    private Behavior<PekkoMessage.Total> done(PekkoMessage.Total total) {
        end.complete(total);
        return Behaviors.stopped();
    }
}
