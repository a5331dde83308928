package dev.pando.cluster.internal.jgroups;

import static org.jgroups.protocols.TP.MSG_OVERHEAD;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jgroups.Address;
import org.jgroups.Message;
import org.jgroups.protocols.PerDestinationBundler;
import org.jgroups.util.ByteArrayDataOutputStream;

/// A bundler with a thread for each member, so that a hung member blocks no other. The first transmission of a
/// [DirectMessage] is written by its sender instead.
///
/// JGroups' own bundler leaks such threads: for a message that arrives after its stop, and for an answer to a node
/// that never becomes a member.
final class PeerBundler extends PerDestinationBundler {

    private volatile boolean running;
    private Set<Address> lastSwept = Set.of();

    PeerBundler(int sizeMax) {
        setMaxSize(sizeMax);
        useSingleSenderThread(false);
        removeDelay(200);
    }

    @Override
    public void start() {
        running = true;
        super.start();
    }

    @Override
    public void stop() {
        running = false;
        super.stop();
    }

    @Override
    public void send(Message message) throws Exception {
        if (!(message instanceof DirectMessage frame && frame.hold())) {
            super.send(message);
        }
    }

    /// Writes a message that has passed the stack, and blocks while the member's socket is full. A failed write is
    /// retransmitted later, like a lost message.
    void write(DirectMessage frame) {
        Address member = frame.getDest();
        try {
            sendSingleMessage(member, frame, new ByteArrayDataOutputStream(frame.size() + MSG_OVERHEAD));
        } catch (Exception e) {
            log.trace("cannot write to %s: %s", member, e.getMessage());
        }
    }

    @Override
    public void doSend(Message message) throws Exception {
        if (running) {
            super.doSend(message);
        }
        if (!running) {
            // Stopped meanwhile, and perhaps before the thread was there.
            super.stop();
        }
    }

    /// Ends the threads of peers that have not become members since the last sweep.
    void sweep(Collection<Address> members) {
        List<Address> nonMembers = new ArrayList<>(dests.keySet());
        nonMembers.removeIf(peer -> peer.equals(NULL) || members.contains(peer));
        List<Address> gone = nonMembers.stream().filter(lastSwept::contains).toList();
        removeLeftMembers(gone);
        nonMembers.removeAll(gone);
        lastSwept = new HashSet<>(nonMembers);
    }

    /// For tests.
    int threads() {
        return dests.size();
    }
}
