package dev.pando.proof.chaos.children;

import dev.pando.core.Pid;
import dev.pando.core.Token;
import dev.pando.proof.chaos.children.ChildrenSnapshot.Count;
import dev.pando.proof.chaos.children.ChildrenSnapshot.Life;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/// One process of a child, as its node knows it. The process itself records the exit signals that it gets.
final class ChildProcess {

    final String id;
    final Pid pid;
    private final Token token;
    private final List<Pid> winners = new CopyOnWriteArrayList<>();
    private volatile boolean stopped;
    /// It has heard all that it will.
    private volatile boolean over;

    ChildProcess(String id, Pid pid, Token token) {
        this.id = id;
        this.pid = pid;
        this.token = token;
    }

    Token token() {
        return token;
    }

    void lostTo(Pid winner) {
        winners.add(winner);
    }

    void stopped() {
        stopped = true;
    }

    void over() {
        over = true;
    }

    boolean isOver() {
        return over;
    }

    /// Whether it has received no exit signal.
    boolean lasts() {
        return winners.isEmpty() && !stopped;
    }

    /// Its snapshot.
    ///
    /// @param alive whether the process was alive before this call
    /// @param counts its state, if it replied
    Life told(boolean alive, Optional<Worker.Counts> counts) {
        Optional<List<Count>> told = counts.map(all -> all.byProcess().entrySet().stream()
                .map(entry -> new Count(entry.getKey(), entry.getValue()))
                .toList());
        return new Life(id, pid, token, alive, over, told, List.copyOf(winners), stopped);
    }
}
