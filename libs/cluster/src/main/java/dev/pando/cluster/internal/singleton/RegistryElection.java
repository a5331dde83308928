package dev.pando.cluster.internal.singleton;

import dev.pando.cluster.Singleton;
import dev.pando.core.ExitException;
import dev.pando.core.Pid;
import dev.pando.core.Registration;
import dev.pando.core.Registry;
import dev.pando.core.Self;
import dev.pando.core.Token;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Has the singleton's process register a name with a majority of voters. The registry renews the lease, and ends the
/// process when that fails.
public final class RegistryElection implements Election {

    private static final Logger log = LoggerFactory.getLogger(Singleton.class);

    private final Registry registry;
    private final String name;
    private final String key;
    private volatile boolean unavailable;

    public RegistryElection(Registry registry, String name) {
        this.registry = registry;
        this.name = name;
        this.key = TOKEN_KEY + "." + name;
    }

    @Override
    public Optional<Term> tryAcquire() {
        return registry.lookup(key).isPresent() ? Optional.empty() : Optional.of(new Registered());
    }

    private final class Registered implements Term {

        private volatile @Nullable Pid holder;

        @Override
        public Optional<Token> claim() {
            Registration registration;
            try {
                registration = Self.register(registry, key);
            } catch (ExitException e) {
                Self.checkpoint();
                if (!unavailable) {
                    log.warn(
                            "singleton '{}' cannot start here: {}",
                            name,
                            e.reason().describe());
                }
                unavailable = true;
                return Optional.empty();
            }
            unavailable = false;
            if (registration instanceof Registration.Registered(Token token)
                    && Self.node().grant(Self.pid(), TOKEN_KEY, token, () -> {})) {
                holder = Self.pid();
                return Optional.of(token);
            }
            return Optional.empty();
        }

        /// The end of the process frees the name too, but a node that shuts down has to wait for that.
        @Override
        public void release() {
            Pid ended = holder;
            try {
                if (ended != null) {
                    registry.unregister(key, ended);
                }
            } catch (ExitException e) {
                log.debug("singleton '{}' is free once a majority of the voters is back", name, e);
            }
        }
    }
}
