package dev.pando.proof.chaos.entities;

import dev.pando.proof.chaos.entities.Account.Journal;
import dev.pando.proof.chaos.entities.Account.Receipt;
import java.util.Optional;

/// The result of one attempt of an [Order].
///
/// @param receipt present if an account has confirmed it
/// @param journal present if it is confirmed and has asked for the journal
record Answer(Status status, Optional<Receipt> receipt, Optional<Journal> journal, String error) {

    enum Status {
        CONFIRMED,
        /// Pando has promised that nothing has changed.
        UNAVAILABLE,
        /// A constraint or a rollback has undone it, as the order intends.
        REFUSED,
        UNKNOWN,
        /// A failure that no fault excuses.
        UNEXPECTED
    }

    static final Answer COMMITTED = new Answer(Status.CONFIRMED, Optional.empty(), Optional.empty(), "");

    static Answer of(Receipt receipt) {
        return new Answer(Status.CONFIRMED, Optional.of(receipt), Optional.empty(), "");
    }

    static Answer of(Journal journal) {
        return new Answer(Status.CONFIRMED, Optional.of(journal.receipt()), Optional.of(journal), "");
    }

    static Answer failed(Status status, String error) {
        return new Answer(status, Optional.empty(), Optional.empty(), error);
    }

    boolean hasNoEffect() {
        return status == Status.UNAVAILABLE || status == Status.REFUSED;
    }

    boolean isConfirmed() {
        return status == Status.CONFIRMED;
    }
}
