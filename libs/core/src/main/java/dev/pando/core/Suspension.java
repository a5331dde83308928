package dev.pando.core;

import dev.pando.core.wire.WireException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A server whose state is exported for a move, see [HandOver]. It defers all messages. If the move fails, the
/// server handles them; otherwise they are forwarded to its successor. Only the server's own process uses this.
final class Suspension<S> {

    private static final Logger log = LoggerFactory.getLogger(GenServer.class);

    private final Ref id;
    private final GenServer<?, S> server;
    private final LocalProcess self;
    private final ReleasedNames names;
    private final List<Object> deferred = new ArrayList<>();
    private @Nullable Pid successor;

    private Suspension(Ref id, GenServer<?, S> server, LocalProcess self) {
        this.id = id;
        this.server = server;
        this.self = self;
        this.names = new ReleasedNames(self);
    }

    /// Releases the server's cluster-wide names, so that its successor can claim them.
    static <S> Suspension<S> begin(Ref id, GenServer<?, S> server, LocalProcess self) {
        Suspension<S> suspension = new Suspension<>(id, server, self);
        suspension.names.release();
        return suspension;
    }

    boolean hasMoved() {
        return successor != null;
    }

    /// Whether this is the suspension with that id, and its move is still undecided.
    boolean isPending(Ref asked) {
        return successor == null && id.equals(asked);
    }

    /// Keeps an item until the move is decided, or forwards it if the server has moved.
    void defer(Object item) {
        switch (item) {
            case HandOver.Order.Resume _, HandOver.Order.Release _ -> {}
            case Passivation.Order order -> Passivation.answer(self, order, false);
            default -> {
                if (successor != null) {
                    forward(successor, item);
                } else {
                    self.callbackBegins();
                    deferred.add(item);
                    if (item instanceof Request request) {
                        self.node.calls().keep(self, request);
                    }
                }
            }
        }
    }

    /// Ends a failed move: claims the names again, and returns the deferred items.
    List<Object> resume() {
        names.reclaim();
        return deferred;
    }

    /// Ends a successful move. The process stays for [HandOver#REDIRECT_PERIOD] to forward late messages.
    void release(Pid next, S state) {
        successor = next;
        try {
            server.terminate(new ExitReason.Moved(next), state);
        } catch (Exception | Error e) {
            log.error("{} has moved to {}, but its terminate has failed on the old node", self, next, e);
        }
        deferred.forEach(item -> forward(next, item));
        deferred.clear();
        self.cancelOwnTimers();
        ProcessTimer.own(self, HandOver.REDIRECT_PERIOD, new StopRequest(new ExitReason.Moved(next)));
    }

    /// Exits with `Moved` if the server has moved. Its `terminate` has run already in that case.
    void exitIfMoved() {
        if (successor != null) {
            throw new ExitException(new ExitReason.Moved(successor));
        }
    }

    private void forward(Pid next, Object item) {
        switch (item) {
            case Request request -> self.node.calls().fail(request, new ExitReason.Moved(next));
            case Signal _, HandOver.Order _, TimerMessage _ -> {}
            default -> {
                try {
                    self.node.send(next, item);
                } catch (WireException e) {
                    log.warn(
                            "{} has moved, and a message for it is lost because it cannot be sent to {}: {}",
                            self,
                            next,
                            e.getMessage());
                }
            }
        }
    }
}
