package dev.pando.proof.chaos.entities;

import dev.pando.proof.chaos.entities.Account.Journal;
import dev.pando.proof.chaos.entities.Account.Receipt;
import java.util.Optional;

/// The result of one attempt of an [Order].
///
/// @param receipt present if it is confirmed
/// @param journal present if it is confirmed and has asked for the journal
record Answer(Status status, Optional<Receipt> receipt, Optional<Journal> journal, String error) {

    enum Status {
        CONFIRMED,
        /// Pando has promised that nothing has changed.
        UNAVAILABLE,
        UNKNOWN,
        /// A failure that no fault excuses.
        UNEXPECTED
    }

    static Answer of(Receipt receipt) {
        return new Answer(Status.CONFIRMED, Optional.of(receipt), Optional.empty(), "");
    }

    static Answer of(Journal journal) {
        return new Answer(Status.CONFIRMED, Optional.of(journal.receipt()), Optional.of(journal), "");
    }

    static Answer failed(Status status, String error) {
        return new Answer(status, Optional.empty(), Optional.empty(), error);
    }

    boolean isConfirmed() {
        return status == Status.CONFIRMED;
    }
}
