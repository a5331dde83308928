package dev.pando.cluster.internal.jgroups;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jgroups.Address;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.VERIFY_SUSPECT2;

/// Checks whether a suspect is alive, and waits for the answer as long as its JVM may still be running.
///
/// The socket failure detector suspects any member that closes a connection to it. That also happens when two
/// members connect to each other at once, and a busy machine then answers too late. But a real crash also closes
/// the transport connections. So the suspect is asked again while one of those is open, until the heartbeat
/// timeout. After that an open connection proves nothing, because it also stays open in a partition.
final class SuspectVerifier extends VERIFY_SUSPECT2 {

    private static final long CHECK_INTERVAL_MIN_MILLIS = 200;
    private static final int CHECKS_PER_TIMEOUT = 4;

    private final Predicate<Address> connected;
    private final ReachableMembers links;
    private final Duration heartbeats;
    /// Until when each suspect of the socket failure detector is asked again.
    private final Map<Address, Long> deadlines = new HashMap<>();

    /// @param connected whether the transport has an open connection with a member
    /// @param heartbeats how long a member may be silent
    SuspectVerifier(Predicate<Address> connected, ReachableMembers links, Duration heartbeats) {
        this.connected = connected;
        this.links = links;
        this.heartbeats = heartbeats;
        setId(ClassConfigurator.getProtocolId(VERIFY_SUSPECT2.class));
    }

    @Override
    public String getName() {
        return VERIFY_SUSPECT2.class.getSimpleName();
    }

    /// Checks the suspects several times within a long timeout. JGroups takes the timeout that it finds here as its
    /// check interval, so a suspicion would last up to twice the timeout.
    @Override
    public synchronized void start() throws Exception {
        long verification = timeout;
        timeout = Math.max(CHECK_INTERVAL_MIN_MILLIS, verification / CHECKS_PER_TIMEOUT);
        super.start();
        timeout = verification;
    }

    /// Called before the detector passes its suspects on.
    synchronized void suspectedBySocket(Collection<Address> suspects) {
        long now = System.nanoTime();
        suspects.forEach(suspect -> deadlines.putIfAbsent(
                suspect, now + links.timeout(suspect, heartbeats).toNanos()));
    }

    /// Called periodically. Gives up the suspects whose deadline has passed.
    @Override
    public void run() {
        List<Address> again = takeLiving();
        super.run();
        verifySuspect(again);
    }

    private synchronized List<Address> takeLiving() {
        deadlines
                .keySet()
                .removeIf(member ->
                        suspects.stream().noneMatch(entry -> entry.suspect().equals(member)));
        long millis = System.currentTimeMillis();
        long nanos = System.nanoTime();
        List<Address> living = suspects.stream()
                .filter(entry -> entry.target_time() <= millis)
                .map(Entry::suspect)
                .filter(member -> deadlines.getOrDefault(member, nanos) - nanos > 0)
                .filter(member -> connected.test(member) && !links.isSilent(member))
                .toList();
        living.forEach(this::removeSuspect);
        return living;
    }
}
