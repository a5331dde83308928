package dev.pando.entities.internal;

import dev.pando.core.Exit;
import dev.pando.core.ProcessBody;
import dev.pando.core.Self;
import dev.pando.core.StateStoreException;
import dev.pando.sql.internal.entities.EntityStore;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Renews the node's lease, and ends it when the node shuts down.
///
/// The lease can be as short as a failover should be, because a late renewal loses nothing: another node asks for a
/// shard only after the supervisor has placed it there.
record LeaseKeeper(EntityRuntime runtime) implements ProcessBody {

    private static final Logger log = LoggerFactory.getLogger(LeaseKeeper.class);

    private static final Duration RENEWAL_INTERVAL = EntityStore.LEASE.dividedBy(4);

    @Override
    public void run() {
        Self.trapExits(true);
        do {
            renew(runtime.lease());
        } while (Self.receive(Exit.class, RENEWAL_INTERVAL).isEmpty());
        try {
            runtime.store().leave(runtime.lease().holder());
        } catch (StateStoreException e) {
            log.debug("the lease ends by itself: {}", e.getMessage());
        }
    }

    private void renew(Lease lease) {
        boolean wasUnavailable = lease.outage().isPresent();
        long start = runtime.nanos();
        try {
            Self.cast(Committer.NAME, new Committer.Holdings(runtime.store().renew(lease.holder()), start));
            lease.renewed(runtime.nanos());
            if (wasUnavailable) {
                log.info("the database of the entities is available again");
            }
        } catch (StateStoreException e) {
            lease.failed(String.valueOf(e.getMessage()));
            if (!wasUnavailable) {
                log.warn("the database of the entities is unavailable, and calls wait for it: {}", e.getMessage());
            }
        }
    }
}
