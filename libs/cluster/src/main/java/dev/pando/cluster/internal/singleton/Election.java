package dev.pando.cluster.internal.singleton;

import dev.pando.core.Node;
import dev.pando.core.Token;
import java.time.Duration;
import java.util.Optional;

/// Decides whether this node may run a singleton. The methods may block. One process at a time calls them.
public interface Election {

    /// The key under which the process of a singleton holds its token.
    String TOKEN_KEY = "pando.singleton";

    /// The right to start the process once.
    interface Term {

        /// Runs in the new process before its `init`, and puts it under the lease if there is one.
        ///
        /// @return the token, which the process now holds under [#TOKEN_KEY]; empty if the process must not run
        Optional<Token> claim();

        /// How long until [#renew] is due.
        default Duration untilRenewal() {
            return Node.FOREVER;
        }

        default void renew() {}

        /// Lets other nodes take over. The process has ended, or was never started.
        default void release() {}
    }

    /// Whether the election excludes a second holder by itself. If not, the connected nodes have to agree.
    default boolean isExclusive() {
        return true;
    }

    /// Tries once. The previous term is over.
    Optional<Term> tryAcquire();
}
