package dev.pando.proof.chaos.testbed;

import dev.pando.core.Pid;
import dev.pando.core.Registration;
import dev.pando.core.RegistryEntry;
import dev.pando.core.Token;
import java.util.Locale;
import java.util.Optional;

/// An operation on a registry whose names a majority grants.
///
/// @param node where it was asked
/// @param pid for whom; empty where it concerns whoever holds the key
/// @param answer empty when the caller got none
/// @param returned when the answer was there; without one, as `invoked`
public record RegistryOperation(
        String node, Kind kind, String key, Optional<Pid> pid, long invoked, Optional<Answer> answer, long returned) {

    public enum Kind implements Choice {
        REGISTER,
        /// Takes the key from its holder.
        REREGISTER,
        UNREGISTER,
        /// Frees the key, whoever holds it.
        FREE,
        READ,
        /// An implicit operation: the key becomes free because its holder has ended or its node has lost the lease.
        LAPSE
    }

    /// The result of an operation.
    ///
    /// @param pid who holds the key, where that was said
    /// @param token of a grant
    /// @param reason why it was refused
    public record Answer(Outcome outcome, Optional<Pid> pid, Optional<Token> token, String reason) {

        public static Answer of(Outcome outcome) {
            return new Answer(outcome, Optional.empty(), Optional.empty(), "");
        }

        public static Answer granted(Token token) {
            return new Answer(Outcome.GRANTED, Optional.empty(), Optional.of(token), "");
        }

        public static Answer held(Pid pid) {
            return new Answer(Outcome.HELD, Optional.of(pid), Optional.empty(), "");
        }

        public static Answer refused(String reason) {
            return new Answer(Outcome.REFUSED, Optional.empty(), Optional.empty(), reason);
        }

        @Override
        public String toString() {
            return outcome.id()
                    + pid.map(by -> " by " + by).orElse("")
                    + token.map(with -> " with " + with).orElse("")
                    + (reason.isEmpty() ? "" : ": " + reason);
        }

        public static Answer of(Registration registration) {
            return switch (registration) {
                case Registration.Registered(Token token) -> granted(token);
                case Registration.Taken(Pid holder) -> held(holder);
            };
        }

        public static Answer of(Optional<RegistryEntry> entry) {
            return entry.map(found -> held(found.pid())).orElseGet(() -> of(Outcome.NOBODY));
        }
    }

    public enum Outcome implements Choice {
        GRANTED,
        /// Somebody holds the key.
        HELD,
        /// Nobody does.
        NOBODY,
        DONE,
        /// No majority has answered: it may have been done, and may still be.
        REFUSED
    }

    public RegistryOperation answered(Answer with, long nanos) {
        return new RegistryOperation(node, kind, key, pid, invoked, Optional.of(with), nanos);
    }

    /// A majority has decided it, and somebody has heard so.
    public boolean isAnswered() {
        return answer.filter(one -> one.outcome() != Outcome.REFUSED).isPresent();
    }

    /// The token, if it was granted a key.
    public Optional<Token> token() {
        return answer.flatMap(Answer::token);
    }

    public boolean isClaim() {
        return kind == Kind.REGISTER || kind == Kind.REREGISTER;
    }

    /// With its times, in milliseconds from a moment on.
    public String told(long origin) {
        return String.format(
                Locale.ROOT,
                "%.3f to %.3f: %s -> %s",
                Times.millis(invoked - origin),
                Times.millis(returned - origin),
                this,
                answer.map(Answer::toString).orElse("?"));
    }

    /// For people.
    @Override
    public String toString() {
        return kind.id() + " " + key + pid.map(of -> " for " + of).orElse("") + " on " + node;
    }
}
