package dev.pando.donations.service;

import dev.pando.donations.Ledger;
import dev.pando.observer.http.ReadinessCheck;
import java.util.Optional;

/// Holds while the node can write to the ledger.
public record LedgerCheck(Ledger ledger) implements ReadinessCheck {

    @Override
    public Optional<String> problem() {
        if (!ledger.isCutOff()) {
            return Optional.empty();
        }
        String cause = ledger.outageCause()
                .map(message -> "the database is unavailable for writes (" + message + ")")
                .orElse("the database does not answer");
        return Optional.of(cause + ". Check its server and the network to it; nodes recover without a restart");
    }
}
