package dev.pando.entities.internal;

import dev.pando.core.ProcessBody;
import dev.pando.core.Self;
import dev.pando.entities.internal.Activation.Queued;
import dev.pando.entities.internal.ShardProtocol.Answer;
import dev.pando.sql.internal.entities.Changes;
import dev.pando.sql.internal.entities.Item;
import dev.pando.sql.internal.entities.Key;
import dev.pando.sql.internal.entities.Operation;
import dev.pando.sql.internal.entities.Result;
import dev.pando.sql.internal.entities.Row;
import dev.pando.sql.internal.entities.Settlement;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The process that works for one [Activation], from a load to a commit, under the fencing token of its shard.
/// [Turn] has the design note.
abstract sealed class FencedTurn implements ProcessBody permits Turn, OutboxTurn, InletTurn {

    /// Ends a turn whose operation has failed.
    static final class Aborted extends RuntimeException {

        private static final long serialVersionUID = 1;

        final String cause;
        final boolean inDoubt;
        final boolean needsNewToken;

        Aborted(String cause, boolean inDoubt, boolean needsNewToken) {
            super(cause, null, false, false);
            this.cause = cause;
            this.inDoubt = inDoubt;
            this.needsNewToken = needsNewToken;
        }
    }

    final Home home;
    final Activation activation;
    final Key key;
    final Result.Acquired hold;
    final List<Queued> requests;

    private boolean verified;

    // The shard reads these once the process has ended.
    boolean leftItems;
    private int answered;
    private boolean complete;
    private @Nullable Aborted aborted;

    FencedTurn(Home home, Activation activation, Result.Acquired hold, List<Queued> requests) {
        this.home = home;
        this.activation = activation;
        this.key = activation.key;
        this.hold = hold;
        this.requests = requests;
    }

    /// Answers all requests, unless it throws [Aborted].
    abstract void work();

    /// Logs where a handler is that has run for too long. The shard's process calls this.
    void reportIfStuck() {}

    @Override
    public final void run() {
        home.runningTurns().incrementAndGet();
        try {
            work();
            complete = true;
        } catch (Aborted e) {
            aborted = e;
        } finally {
            home.runningTurns().decrementAndGet();
        }
    }

    /// Requests are answered in their order.
    void reply(Answer answer) {
        requests.get(answered++).from().reply(answer);
    }

    Result execute(Operation operation) {
        switch (Committer.execute(home, operation)) {
            case Committer.Succeeded(Result.Fenced _) -> aborted = new Aborted("its shard has moved", false, true);
            case Committer.Succeeded(Result result) -> {
                verified = true;
                return result;
            }
            case Committer.Failed(String cause, boolean mayHaveRun) -> {
                boolean inDoubt = mayHaveRun && operation instanceof Operation.Commit;
                aborted = new Aborted(cause, inDoubt, inDoubt);
            }
        }
        throw aborted;
    }

    void checkNotAborted() {
        Self.checkpoint();
        if (aborted != null) {
            throw aborted;
        }
    }

    /// Whether the database has accepted the token in this turn, and so after all its requests arrived.
    boolean isVerified() {
        return verified;
    }

    /// Loads the row of an internal kind unless it is in memory, and returns its inbox if that is wanted.
    List<Item> loadInternal(boolean inbox) {
        boolean needsRow = activation.token != hold.token();
        if (!needsRow && !inbox) {
            return List.of();
        }
        var loaded = (Result.Loaded) execute(new Operation.Load(key, hold.token(), needsRow, inbox, List.of()));
        if (needsRow) {
            activation.state = loaded.row().isPresent() ? loaded.row().get().state() : null;
            activation.token = hold.token();
            activation.idleNanos = home.runtime().settings().idleTimeout.toNanos();
        }
        return loaded.inbox();
    }

    /// Commits the changes of an internal kind.
    ///
    /// @param state null to keep the stored one
    void commitInternal(byte @Nullable [] state, List<Settlement> settled, List<Changes.Message> messages) {
        Optional<Row> row = Optional.ofNullable(state).map(bytes -> new Row(bytes, Header.EMPTY));
        var changes = new Changes(row, settled, false, List.of(), List.of(), messages, List.of(), List.of());
        var _ = execute(new Operation.Commit(key, hold.token(), changes));
        if (state != null) {
            activation.state = state;
        }
    }

    Activation activation() {
        return activation;
    }

    long token() {
        return hold.token();
    }

    boolean isComplete() {
        return complete;
    }

    @Nullable
    Aborted aborted() {
        return aborted;
    }

    /// Whether the inbox may have available items that no poll needs to find.
    boolean hasLeftItems() {
        return leftItems;
    }

    List<Queued> unanswered() {
        return requests.subList(answered, requests.size());
    }
}
