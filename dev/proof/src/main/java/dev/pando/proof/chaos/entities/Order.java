package dev.pando.proof.chaos.entities;

import dev.pando.proof.chaos.testbed.Choice;

/// What a client wants from an account.
///
/// @param id unique in a run, from 1
/// @param to the account that a transfer or a hold credits
record Order(long id, Type type, int account, int cents, int to) {

    private static final int ORDERS_PER_VOUCHER = 25;

    long voucher() {
        return id / ORDERS_PER_VOUCHER;
    }

    enum Type implements Choice {
        DEPOSIT,
        /// A deposit under an idempotency key, which the client repeats on other nodes.
        DEPOSIT_ONCE,
        /// A deposit that a unique constraint refuses if another order has its [Order#voucher].
        REDEEM,
        /// A deposit whose write locks two rows. Another account locks them at the same time, in reverse order.
        DEADLOCK,
        /// A transaction of the application, which inserts a payment and credits the account through an outbox.
        PAY,
        /// As [#PAY], with a rollback.
        PAY_ROLLED_BACK,
        TRANSFER,
        HOLD,
        READ,
        READ_JOURNAL;

        boolean isRead() {
            return this == READ || this == READ_JOURNAL;
        }

        boolean isPayment() {
            return this == PAY || this == PAY_ROLLED_BACK;
        }

        /// Whether a message or a timer completes it.
        boolean hasCredit() {
            return this == TRANSFER || this == HOLD;
        }
    }
}
