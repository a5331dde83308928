package dev.pando.horde.internal.supervisor;

import dev.pando.core.Pid;
import dev.pando.core.Self;
import dev.pando.core.Token;
import dev.pando.core.wire.WireException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decisions that wait until another node has confirmed them. Callers are told only then: otherwise the loss of
/// this node would undo what they rely on. Confined to the server's process.
///
/// One confirmation is enough. If a peer does not answer, the next [#askOverdue] asks another one. Without peers
/// a decision does not wait.
final class ReplicationAcks {

    /// Its first name: users may have set its level.
    private static final Logger log = LoggerFactory.getLogger("dev.pando.horde.Witnesses");

    private final Peers peers;
    private final Map<Token, Decision> decisions = new LinkedHashMap<>();
    /// Decisions of other nodes that this one knows and has not confirmed yet.
    private final Map<Pid, List<Token>> owed = new LinkedHashMap<>();

    private static final class Decision {
        final Sync.News update;
        final Runnable known;
        int asked;
        /// Whether it was open at the last [#askOverdue].
        boolean wasOpen;

        Decision(Sync.News update, Runnable known) {
            this.update = update;
            this.known = known;
        }
    }

    ReplicationAcks(Peers peers) {
        this.peers = peers;
    }

    /// Runs `known` once a peer has confirmed the news; at once if there is no peer. Asks no peer to.
    void expect(Token of, Sync.News update, Runnable known) {
        if (peers.count() == 0) {
            known.run();
        } else {
            decisions.put(of, new Decision(update, known));
        }
    }

    /// Asks a peer to take the news in and to confirm it.
    void ask(Token of) {
        Decision decision = decisions.get(of);
        if (decision == null) {
            return;
        }
        List<Pid> servers = peers.servers();
        Pid server = servers.get(Math.floorMod(Long.hashCode(of.stamp()) + decision.asked++, servers.size()));
        try {
            Self.cast(server, new SupervisorProtocol.Replicate(of, decision.update));
        } catch (WireException e) {
            log.error(
                    "{} cannot tell {} of a child that has started here, and would be lost with this node: {}",
                    Self.node(),
                    server.node(),
                    e.getMessage());
            confirm(of);
        }
    }

    /// Asks for all confirmations that are missing; to be called when a peer is lost.
    void askAgain() {
        askAgain(List.copyOf(decisions.keySet()));
    }

    private void askAgain(List<Token> open) {
        open.forEach(peers.count() == 0 ? this::confirm : this::ask);
    }

    /// Asks for the confirmations that were missing at the last call of this, too; to be called every second. The
    /// others may be under way: to ask for all would double the work of a node that has much to do.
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
        owed.forEach((server, tokens) -> Self.cast(server, new SupervisorProtocol.Replicated(List.copyOf(tokens))));
        owed.clear();
    }

    /// Forgets a decision that has been taken back.
    void drop(Token of) {
        decisions.remove(of);
    }

    boolean isPending(Token of) {
        return decisions.containsKey(of);
    }
}
