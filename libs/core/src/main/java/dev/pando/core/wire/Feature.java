package dev.pando.core.wire;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;

/// What a node can say and understand beyond release 0.1, which knew none of this.
///
/// Nodes tell each other their features when a session begins. Whatever is new on the wire gets a constant here: a
/// message, a case of a sealed type, a constant of an enum. Mark the new type with [Requires], and ask
/// `Node.understands` before you send it. See `docs/internals/adr/0026-features-of-a-peer.md`.
///
/// The name of a constant travels: never rename one, and never use a name again for something else.
public enum Feature {
    /// The node tells its features.
    NEGOTIATION,

    /// Voters of a `GlobalRegistry` go on without others when an operator says that those are lost for good.
    FORCED_REMOVAL_OF_VOTERS,

    /// A distributed supervisor says that it has merged the state of a copy that has stood back.
    MERGE_RECEIPTS,

    /// The node says that it has the answer to a request that it could have sent again.
    RECEIPTS,

    /// The node closes when it is told that a later start of it has taken its place.
    SUPERSEDED,

    /// The node understands what the consoles of a cluster ask each other, whether it runs one or not.
    CONSOLE,

    /// The node's console reports health problems and meters, and a drained supervisor can take children again.
    HEALTH,

    /// The node does not count a shutdown reason with a value as a failure.
    SHUTDOWN_VALUES,

    /// The node stops a process gracefully when another node asks for it.
    REMOTE_STOP,

    /// The node reads why a durable server has not stored a change.
    DURABLE_STATE,

    /// A distributed supervisor starts a child that crashed too often again on demand.
    PAUSED_CHILDREN,

    /// A server that is suspended for a move releases its names for its successor.
    NAME_HANDOVER,

    /// A message may have the context of a distributed trace beside it.
    TRACES,

    /// The node keeps an answer for as long as the request says.
    ANSWER_RETENTION,

    /// The node confirms that a server has handled a cast.
    CONFIRMED_CASTS,

    /// The worker of a donation stores the client that an idempotency key belongs to.
    CLIENT_KEYS,

    /// The node reads the answer to a `Call<Void>`.
    VOID_ANSWERS;

    private static final Set<Feature> ALL = Collections.unmodifiableSet(EnumSet.allOf(Feature.class));

    /// Those of this release.
    public static Set<Feature> all() {
        return ALL;
    }
}
