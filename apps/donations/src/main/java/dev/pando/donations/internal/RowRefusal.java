package dev.pando.donations.internal;

import dev.pando.core.ExitReason;

/// Says that a constraint or a trigger refuses a donation, as a reason that nodes of all releases can read.
public final class RowRefusal {

    private static final String RECEIVER = "the ledger";

    private RowRefusal() {}

    public static ExitReason of(RuntimeException refusal) {
        return new ExitReason.NotAccepted(RECEIVER, "the donation: " + refusal.getMessage());
    }

    public static boolean is(ExitReason reason) {
        return reason instanceof ExitReason.NotAccepted refusal
                && refusal.receiver().equals(RECEIVER);
    }
}
