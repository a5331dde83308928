package dev.pando.entities.internal.job;

import dev.pando.Action;
import dev.pando.Entity;
import dev.pando.Job;
import dev.pando.core.wire.StateMigration;
import dev.pando.entities.internal.base.JobClasses;
import dev.pando.entities.internal.base.Kind;
import dev.pando.entities.internal.base.LogContext;
import dev.pando.entities.internal.base.Origin;
import dev.pando.entities.internal.base.Payloads;
import dev.pando.entities.internal.turn.TurnContext;
import dev.pando.sql.internal.entities.ClaimedJob;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The user's code of one job or action. Each call returns the serialized outcome, which an action does not have.
final class JobCode {

    private final TurnContext context;
    private final ClaimedJob job;

    /// Null if only other nodes know the entity.
    private final @Nullable Kind kind;

    /// Release 0.3 stores no queue, so the class of its action is known only once that is read.
    private volatile String queue;

    JobCode(TurnContext context, ClaimedJob job) {
        this.context = context;
        this.job = job;
        this.kind = context.environment().kinds().named(job.entity().kind());
        this.queue = job.queue();
    }

    Optional<byte[]> run() throws Exception {
        Object work = read();
        Class<?> type = JobClasses.classOf(work);
        return Origin.of(job.item()).run(job.entity(), type, type, () -> run(work));
    }

    private Optional<byte[]> run(Object work) throws Exception {
        if (work instanceof Job<?> withOutcome) {
            return Optional.of(write(withOutcome.run(job.item().name())));
        }
        ((Action) work).run(job.item().name());
        return Optional.empty();
    }

    Optional<byte[]> failed(String error) {
        try (var _ = LogContext.of(job.entity(), job.item().trace())) {
            return read() instanceof Job<?> withOutcome
                    ? Optional.of(write(withOutcome.failed(error)))
                    : Optional.empty();
        }
    }

    /// It also runs if this build cannot read the id of its entity.
    private Object read() {
        List<StateMigration<?>> migrations = Optional.ofNullable(kind)
                .flatMap(known -> known.id.tryRead(job.entity().id()))
                .map(entity -> ((Entity<?, ?>) entity).messageMigrations())
                .orElse(List.of());
        Object work = context.storedMessages().read(job.item().payload(), migrations);
        queue = JobClasses.queueOf(JobClasses.classOf(work));
        return work;
    }

    private byte[] write(@Nullable Object outcome) {
        if (outcome == null) {
            throw new IllegalStateException("the job has returned null. Return a request of its entity");
        }
        return Payloads.write(context.environment().node(), outcome);
    }

    boolean isJob() {
        return context.environment().kinds().jobs().isJob(queue);
    }

    @Override
    public String toString() {
        return (isJob() ? "the job " : "the action ")
                + (queue + " " + job.item().name()).strip();
    }
}
