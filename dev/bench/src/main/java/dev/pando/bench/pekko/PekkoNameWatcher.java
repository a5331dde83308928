package dev.pando.bench.pekko;

import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/// An actor that replies once its node knows a given number of names. A negative number waits until these names are
/// gone, and moves on to the next generation. It polls every millisecond.
final class PekkoNameWatcher {

    static final String NAME = "watch";

    private static final Duration POLL_INTERVAL = Duration.ofMillis(1);

    /// How many names there were to be seen.
    record Found(int names) {}

    private record Again() {}

    private final PekkoRegistry registry;
    private final PekkoRegistry.Looker looker;
    private final TimerScheduler<Object> timers;
    private int generation;
    private PekkoMessage.Ask asked;
    private int look;

    private PekkoNameWatcher(PekkoRegistry registry, ActorContext<Object> context, TimerScheduler<Object> timers) {
        this.registry = registry;
        this.looker = registry.looker(context);
        this.timers = timers;
        this.asked = new PekkoMessage.Ask(0, context.getSystem().ignoreRef());
    }

    static Behavior<Object> create(PekkoRegistry registry) {
        return Behaviors.setup(
                context -> Behaviors.withTimers(timers -> new PekkoNameWatcher(registry, context, timers).behavior()));
    }

    private Behavior<Object> behavior() {
        return Behaviors.receive(Object.class)
                .onMessage(PekkoMessage.Ask.class, ask -> {
                    asked = ask;
                    look = 0;
                    return look();
                })
                .onMessage(Found.class, found -> {
                    if (found.names() == expected()) {
                        look++;
                        return look();
                    }
                    timers.startSingleTimer(new Again(), POLL_INTERVAL);
                    return Behaviors.same();
                })
                .onMessage(Again.class, _ -> look())
                .build();
    }

    private Behavior<Object> look() {
        if (look < registry.looks(names())) {
            looker.look(generation, look);
        } else {
            if (asked.number() < 0) {
                generation++;
            }
            ActorRef<PekkoMessage.Answer> replyTo = asked.replyTo();
            replyTo.tell(new PekkoMessage.Answer(asked.number()));
        }
        return Behaviors.same();
    }

    private int names() {
        return Math.toIntExact(Math.abs(asked.number()));
    }

    private int expected() {
        return asked.number() < 0 ? 0 : registry.namesAt(look, names());
    }
}
