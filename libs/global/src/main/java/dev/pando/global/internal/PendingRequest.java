package dev.pando.global.internal;

import dev.pando.core.NodeName;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/// Sends a request to the leader, and to other voters until one has answered. There is one request at a time.
///
/// A voter may get a request twice, and has to carry it out once.
///
/// @param <T> what the request is about
final class PendingRequest<T> {

    /// Another voter is asked after this silence.
    private static final long SILENCE_TIMEOUT = Duration.ofSeconds(1).toNanos();

    private final VoterDirectory voters;
    private @Nullable T subject;
    private @Nullable LongFunction<VoterMessage.OneWay> message;
    private Optional<NodeName> asked = Optional.empty();
    private long firstId;
    private long lastId;
    private long firstNanos;
    private long lastNanos;

    PendingRequest(VoterDirectory voters) {
        this.voters = voters;
    }

    boolean isFree() {
        return subject == null;
    }

    /// What the present request is about.
    Optional<T> subject() {
        return Optional.ofNullable(subject);
    }

    /// Sends a request.
    ///
    /// @param next makes the message with an id, which the answer will have, too
    void begin(T about, LongFunction<VoterMessage.OneWay> next) {
        subject = about;
        message = next;
        firstId = voters.nextId();
        firstNanos = voters.now();
        send(firstId);
    }

    private void send(long id) {
        lastId = id;
        lastNanos = voters.now();
        asked = voters.leaderOrNext();
        LongFunction<VoterMessage.OneWay> next = message;
        if (next != null) {
            asked.ifPresent(to -> voters.send(to, next.apply(id)));
        }
    }

    private void sendAgain() {
        send(voters.nextId());
    }

    /// Ends the request that an answer is for.
    ///
    /// @return what it was about; empty when the answer comes too late
    Optional<T> answeredBy(long id) {
        return id >= firstId && id <= lastId ? drop() : Optional.empty();
    }

    /// When the request that an answer is for was sent, or was sent first.
    long askedNanos(long id) {
        return id == lastId ? lastNanos : firstNanos;
    }

    /// Gives the request up.
    Optional<T> drop() {
        Optional<T> over = Optional.ofNullable(subject);
        subject = null;
        message = null;
        return over;
    }

    /// The voter that was asked does not lead. Asks the leader that it names, if that is in reach. Otherwise the next
    /// tick asks another voter.
    void notLeader(long id, Optional<NodeName> leader) {
        if (subject == null || id != lastId) {
            return;
        }
        asked.ifPresent(voters::forgetLeader);
        asked = Optional.empty();
        if (leader.filter(voters::isInReach).isPresent()) {
            voters.setLeader(leader.get());
            sendAgain();
        }
    }

    void nodeDown(NodeName lost) {
        if (subject != null && asked.filter(lost::equals).isPresent()) {
            sendAgain();
        }
    }

    /// Sends the request again if there was no answer.
    void tick() {
        if (subject != null && (asked.isEmpty() || voters.now() - lastNanos >= SILENCE_TIMEOUT)) {
            asked.ifPresent(voters::forgetLeader);
            sendAgain();
        }
    }
}
