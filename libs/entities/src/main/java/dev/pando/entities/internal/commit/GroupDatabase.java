package dev.pando.entities.internal.commit;

import dev.pando.core.ChildSpec;
import dev.pando.core.Name;
import dev.pando.core.Self;
import dev.pando.entities.internal.base.Environment;
import dev.pando.sql.internal.entities.EntityStore;
import dev.pando.sql.internal.entities.Operation;
import dev.pando.sql.internal.entities.Write;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The database of one shard group, as one node uses it. Thread-safe.
///
/// @param description names the database in a sentence. A node may have two
public record GroupDatabase(
        Environment environment,
        EntityStore store,
        Lease lease,
        Timeline timeline,
        CommitFailures failures,
        Name committer,
        Name writer,
        String description) {

    public boolean hasCurrentLease() {
        return lease.isCurrent(environment.nanos());
    }

    /// Says that commits keep failing, and why.
    public Optional<String> commitProblem() {
        return failures.problem(environment.nanos()).map(problem -> description + " " + problem);
    }

    /// The earlier of this node's and the database's clock. Data expires by it.
    public Instant earlierTime() {
        Instant own = environment.now();
        return lease.databaseTime(environment.nanos()).filter(own::isAfter).orElse(own);
    }

    /// The later of this node's and the database's clock. A retention starts at it.
    public Instant laterTime() {
        Instant own = environment.now();
        return lease.databaseTime(environment.nanos()).filter(own::isBefore).orElse(own);
    }

    /// Queues an operation. The calling process gets a [Committer.Outcome].
    public void submit(Operation operation) {
        Self.cast(committer, new Committer.Submit(operation, Self.pid(), false));
    }

    /// Waits without a timeout: the store bounds each transaction, and if the committer fails, the supervisor stops
    /// the caller.
    public Committer.Outcome execute(Operation operation) {
        submit(operation);
        return Self.receive(Committer.Outcome.class);
    }

    /// Queues an operation whose outcome nobody needs.
    public void submitAndForget(Operation operation) {
        Self.cast(committer, new Committer.Submit(operation, null, false));
    }

    /// As [#execute], in a transaction of its own, so that a failure affects no other entity.
    public Committer.Outcome executeAlone(Operation operation) {
        Self.cast(committer, new Committer.Submit(operation, Self.pid(), true));
        return Self.receive(Committer.Outcome.class);
    }

    /// As [#execute], after the application's SQL. It waits for as long as another session holds a lock.
    public Committer.Outcome executeAfter(List<Write> sql, Operation.Commit commit) {
        Self.cast(writer, new Writer.Submit(commit, sql, Self.pid(), environment.nanos()));
        return Self.receive(Committer.Outcome.class);
    }

    /// The process behind [#executeAfter].
    public ChildSpec writerSpec(String id) {
        return ChildSpec.of(id, new Writer(this)).name(writer);
    }

    String unavailable(String cause) {
        return description + " is unavailable: " + cause;
    }
}
