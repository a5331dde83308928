package dev.pando.entities.internal.job;

import dev.pando.Action;
import dev.pando.Job;
import dev.pando.entities.internal.base.JobClasses;
import dev.pando.entities.internal.base.LogContext;
import dev.pando.entities.internal.base.Origin;
import dev.pando.entities.internal.base.Payloads;
import dev.pando.entities.internal.turn.TurnContext;
import dev.pando.sql.internal.entities.ClaimedJob;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The user's code of one job or action. Each call returns the serialized outcome, which an action does not have.
final class JobCode {

    private final TurnContext context;
    private final ClaimedJob job;

    /// Today's class is known only once the job is read: release 0.3 stores no queue, and a migration may change it.
    private volatile String queue;

    JobCode(TurnContext context, ClaimedJob job) {
        this.context = context;
        this.job = job;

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

    String queue() {
        return queue;
    }

    Object read() {
        Object work = context.reader().job(job.entity(), job.item().payload());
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
