package dev.pando.bench.pekko;

import org.apache.pekko.actor.typed.javadsl.ActorContext;

/// One of Pekko's ways to replicate names to all nodes. Each fill has its own names.
public interface PekkoRegistry {

    /// An actor of this node registers names, one after the other, each when the one before has been acknowledged.
    ///
    /// @return an action that removes them
    Runnable fill(PekkoActors actors, int generation, PekkoFillTimer timer);

    /// How many queries cover all names.
    int looks(int names);

    /// How many names one query has to find.
    int namesAt(int look, int names);

    /// Queries on behalf of an actor, which receives a [PekkoNameWatcher.Found] for each query.
    Looker looker(ActorContext<Object> context);

    /// Asks this node alone.
    @FunctionalInterface
    interface Looker {
        void look(int generation, int look);
    }
}
