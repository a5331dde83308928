package dev.pando.sql;

import dev.pando.core.Token;
import dev.pando.sql.internal.jdbc.Session;
import dev.pando.sql.internal.jdbc.SingleTripTable;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// One try to commit a batch: answers the writes that need no change, checks the tokens of the others, and writes them.
final class BatchTransaction<W, R> {

    private final Session session;
    private final FencedTable<W, R> table;
    private final Backlog.Batch<W, R> batch;
    private final SortedMap<String, QueuedWrite<W, R>> open = new TreeMap<>();
    private final List<QueuedWrite<W, R>> locked = new ArrayList<>();
    private boolean committing;

    BatchTransaction(Session session, FencedTable<W, R> table, Backlog.Batch<W, R> batch) {
        this.session = session;
        this.table = table;
        this.batch = batch;
    }

    /// Runs the statements of a transaction that has begun, and ends it.
    ///
    /// @param committed runs after a commit, before its callers are answered
    void run(Runnable committed) throws SQLException {
        start();
        answerKnown(open);
        checkTokens();
        if (open.isEmpty()) {
            session.rollBack();
            return;
        }
        List<R> answers = table.write(session.connection(), writes(open));
        if (answers.size() != open.size()) {
            throw new IllegalStateException(
                    table.getClass().getName() + " has " + answers.size() + " answers to " + open.size() + " writes");
        }
        committing = true;
        session.commit();
        committed.run();
        int index = 0;
        for (QueuedWrite<W, R> write : open.values()) {
            write.answer(answers.get(index++));
        }
    }

    /// Instead of [#run], commits in one round trip as many writes as the table can, and returns the others.
    Backlog.Batch<W, R> runAtOnce(SingleTripTable<W, R> single, Duration lockTimeout, Runnable committed)
            throws SQLException {
        start();
        Map<String, R> answers = session.commitAtOnce(single, writes(open), lockTimeout);
        if (!answers.isEmpty()) {
            committed.run();
        }
        answer(open, answers);
        return batch.with(List.copyOf(open.values()));
    }

    private void start() {
        for (QueuedWrite<W, R> write : batch.writes()) {
            if (write.start()) {
                open.put(write.key(), write);
            }
        }
    }

    /// The writes that were left out because another transaction has locked their keys.
    List<QueuedWrite<W, R>> locked() {
        return locked;
    }

    /// The writes whose commit was sent.
    List<QueuedWrite<W, R>> committing() {
        return committing ? List.copyOf(open.values()) : List.of();
    }

    private void answerKnown(SortedMap<String, QueuedWrite<W, R>> writes) throws SQLException {
        if (!writes.isEmpty()) {
            answer(writes, table.known(session.connection(), writes(writes), batch.inDoubt()));
        }
    }

    private void answer(SortedMap<String, QueuedWrite<W, R>> writes, Map<String, R> answers) {
        answers.forEach((key, answer) -> {
            QueuedWrite<W, R> write = writes.remove(key);
            if (write != null) {
                write.answer(answer);
            }
        });
    }

    private void checkTokens() throws SQLException {
        if (open.isEmpty()) {
            return;
        }
        SortedMap<String, Token> tokens = new TreeMap<>();
        open.forEach((key, write) -> tokens.put(key, table.token(write.write())));
        Map<String, Admission> admissions = table.fence().admitUnlocked(session, tokens);
        SortedMap<String, QueuedWrite<W, R>> refused = new TreeMap<>();
        for (String key : tokens.keySet()) {
            switch (admissions.get(key)) {
                case null -> locked.add(open.remove(key));
                case Admission.Refused _ -> refused.put(key, open.remove(key));
                case Admission.Admitted _ -> {}
            }
        }
        // A later holder may just have written the very same.
        answerKnown(refused);
        refused.forEach((key, write) -> {
            if (batch.inDoubt()) {
                write.giveUp("the answer to the commit was lost, and the key has a later holder now");
            } else if (admissions.get(key) instanceof Admission.Refused refusal) {
                write.answer(table.refused(write.write(), refusal));
            }
        });
    }

    private List<W> writes(Map<String, QueuedWrite<W, R>> writes) {
        return writes.values().stream().map(QueuedWrite::write).toList();
    }
}
