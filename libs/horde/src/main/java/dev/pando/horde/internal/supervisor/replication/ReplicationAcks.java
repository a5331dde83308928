package dev.pando.horde.internal.supervisor.replication;

import dev.pando.core.Pid;
import dev.pando.core.Self;
import dev.pando.core.Token;
import dev.pando.horde.internal.supervisor.protocol.SupervisorProtocol;
import dev.pando.horde.internal.supervisor.protocol.Sync;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decisions that wait for a confirmation from another node. Callers get their answer only then, so the loss of
/// this node cannot undo a decision that they rely on. Confined to the server's process.
///
/// One confirmation is enough. It is requested from a witness, see [PeerLabels]. If that does not answer, the next
/// [#askOverdue] asks another one. Without peers a decision does not wait.
final class ReplicationAcks {

    /// The logger keeps its released name, because users may have configured its level.
    private static final Logger log = LoggerFactory.getLogger("dev.pando.horde.Witnesses");

    private final Peers peers;
    private final Map<Token, Decision> decisions = new LinkedHashMap<>();
    /// Decisions of other nodes that this node has applied and not confirmed yet.
    private final Map<Pid, List<Token>> owed = new LinkedHashMap<>();

    private static final class Decision {
        final Sync.News update;
        final Runnable known;
        int asked;
        /// Whether the confirmation was already missing at the last [#askOverdue].
        boolean wasOpen;

        Decision(Sync.News update, Runnable known) {
            this.update = update;
            this.known = known;
        }
    }

    ReplicationAcks(Peers peers) {
        this.peers = peers;
    }

    /// Runs `known` once a peer has confirmed the update; at once if there is no peer. Does not send the update.
    void expect(Token of, Sync.News update, Runnable known) {
        if (peers.count() == 0) {
            known.run();
        } else {
            decisions.put(of, new Decision(update, known));
        }
    }

    /// Asks a peer to apply an update and confirm it.
    void ask(Token of) {
        Decision decision = decisions.get(of);
        if (decision == null) {
            return;
        }
        List<Pid> servers = peers.labels().witnesses();
        Pid server = servers.get(Math.floorMod(Long.hashCode(of.stamp()) + decision.asked++, servers.size()));
        peers.outbox().send(server, new SupervisorProtocol.Replicate(of, decision.update));
    }

    /// Stops waiting for the confirmation of an update that cannot be sent.
    void reportUnsent(Token of, Outbox.Unsent unsent) {
        log.error(
                "{} cannot send {} the record of a worker that has started here, and would be lost with this node: {}",
                Self.node(),
                unsent.server().node(),
                unsent.cause().getMessage());
        confirm(of);
    }

    /// Asks for all confirmations that are missing; to be called when a peer is lost.
    void askAgain() {
        askAgain(List.copyOf(decisions.keySet()));
    }

    private void askAgain(List<Token> open) {
        open.forEach(peers.count() == 0 ? this::confirm : this::ask);
    }

    /// Requests the confirmations that were already missing at the previous call. Called every second. Newer ones
    /// may be in transit, and repeating them would double the work of a busy node.
    void askOverdue() {
        List<Token> overdue = new ArrayList<>();
        decisions.forEach((of, decision) -> {
            if (decision.wasOpen) {
                overdue.add(of);
            }
            decision.wasOpen = true;
        });
        askAgain(overdue);
    }

    void confirm(Token of) {
        Decision decision = decisions.remove(of);
        if (decision != null) {
            decision.known.run();
        }
    }

    /// Confirms a decision of another node with the next [#sendAcks].
    void ackLater(Pid server, Token of) {
        owed.computeIfAbsent(server, _ -> new ArrayList<>()).add(of);
    }

    /// Sends the confirmations that [#ackLater] has collected.
    void sendAcks() {
        owed.forEach((server, tokens) ->
                peers.outbox().send(server, new SupervisorProtocol.Replicated(List.copyOf(tokens))));
        owed.clear();
    }

    /// Forgets a decision that was withdrawn.
    void drop(Token of) {
        decisions.remove(of);
    }

    boolean isPending(Token of) {
        return decisions.containsKey(of);
    }
}
