package dev.pando.proof.chaos.entities;

import java.util.Locale;

/// One operation of the history. The attempts of an idempotent order count as one, until the first confirmation.
///
/// @param node the node of the first attempt
record Exchange(Order order, int node, Answer answer, long invokedNanos, long endedNanos) {

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "order %d (%s on account %d through node%d, %.3f to %.3f s: %s)",
                order.id(),
                order.type().id(),
                order.account(),
                node,
                invokedNanos / 1e9,
                endedNanos / 1e9,
                answer.receipt().map(Object::toString).orElse(answer.isConfirmed() ? "committed" : answer.error()));
    }
}
