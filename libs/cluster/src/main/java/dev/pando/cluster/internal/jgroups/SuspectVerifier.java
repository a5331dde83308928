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

/// Asks a suspect whether it lives, and waits for the answer as long as its process can still give one.
///
/// The socket failure detector suspects whoever ends a connection to it. Two members that meet connect to each other at
/// once, and one of the two connections is ended again; a busy machine then answers too late. But the end of a process
/// ends its connections to the transport as well. While one is open, the suspect is asked again, until its heartbeats
/// are missed. An open connection proves nothing then: it also looks open when the member is cut off.
final class SuspectVerifier extends VERIFY_SUSPECT2 {

    private final Predicate<Address> connected;
    private final ReachableMembers links;
    private final long timeoutNanos;
    /// Until when those whom the socket failure detector suspects are asked again.
    private final Map<Address, Long> deadlines = new HashMap<>();

    /// @param connected whether the transport has an open connection with a member
    /// @param heartbeats for how long a member may say nothing
    SuspectVerifier(Predicate<Address> connected, ReachableMembers links, Duration heartbeats) {
        this.connected = connected;
        this.links = links;
        this.timeoutNanos = heartbeats.toNanos();
        setId(ClassConfigurator.getProtocolId(VERIFY_SUSPECT2.class));
    }

    @Override
    public String getName() {
        return VERIFY_SUSPECT2.class.getSimpleName();
    }

    /// Called before the detector passes its suspects on.
    synchronized void suspectedBySocket(Collection<Address> suspects) {
        long until = System.nanoTime() + timeoutNanos;
        suspects.forEach(suspect -> deadlines.putIfAbsent(suspect, until));
    }

    /// Called every so often, and gives up whoever was asked for long enough.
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
