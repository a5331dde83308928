package dev.pando.global.internal;

import dev.pando.core.From;
import dev.pando.global.internal.Command.Answer;
import dev.pando.global.internal.Command.Wish;
import dev.pando.global.internal.RegistryMessage.Reply;
import dev.pando.global.internal.RegistryMessage.VotersChanged;
import dev.pando.global.internal.VoterMessage.Question;
import java.util.function.Consumer;

/// A call that waits for the voters. It is refused at the caller's timeout.
abstract class PendingCall {

    static final long NEVER = Long.MAX_VALUE;

    private final long untilNanos;
    private final Runnable refuse;
    private boolean refused;

    private PendingCall(long untilNanos, Runnable refuse) {
        this.untilNanos = untilNanos;
        this.refuse = refuse;
    }

    boolean isRefused() {
        return refused;
    }

    void refuse() {
        refused = true;
        refuse.run();
    }

    /// Refuses the call if its time is over.
    ///
    /// @return whether it is refused, now or before
    boolean expire(long nanos) {
        if (!refused && untilNanos != NEVER && nanos - untilNanos >= 0) {
            refuse();
        }
        return refused;
    }

    /// Asks the voters to change the holder of a key.
    static final class Write extends PendingCall {
        final Wish wish;
        final Consumer<Answer> then;

        Write(Wish wish, long untilNanos, Consumer<Answer> then, Runnable refuse) {
            super(untilNanos, refuse);
            this.wish = wish;
            this.then = then;
        }
    }

    /// Asks the voters a question.
    static final class Query extends PendingCall {
        /// Gets the answer, and the time at which the question was sent.
        interface Then {
            void answered(Reply reply, long askedNanos);
        }

        final Question question;
        final Then then;

        Query(Question question, long untilNanos, Then then, Runnable refuse) {
            super(untilNanos, refuse);
            this.question = question;
            this.then = then;
        }
    }

    /// Adds or removes a voter.
    static final class VoterChange extends PendingCall {
        final RegistryMessage.ChangeVoters request;
        final From<VotersChanged> from;

        VoterChange(RegistryMessage.ChangeVoters request, long untilNanos, From<VotersChanged> from, Runnable refuse) {
            super(untilNanos, refuse);
            this.request = request;
            this.from = from;
        }
    }
}
