package dev.pando.proof.chaos.entities;

import dev.pando.proof.chaos.testbed.Choice;

/// What a client wants from an account.
///
/// @param id unique in a run, from 1
/// @param to the account that a transfer or a hold credits
record Order(long id, Type type, int account, int cents, int to) {

    enum Type implements Choice {
        DEPOSIT,
        /// A deposit under an idempotency key, which the client repeats on other nodes.
        DEPOSIT_ONCE,
        TRANSFER,
        HOLD,
        READ,
        READ_JOURNAL;

        boolean isRead() {
            return this == READ || this == READ_JOURNAL;
        }

        /// Whether a message or a timer completes it.
        boolean hasCredit() {
            return this == TRANSFER || this == HOLD;
        }
    }
}
