package dev.pando.donations.service;

import dev.pando.donations.Ledger;
import dev.pando.observer.http.ReadinessCheck;
import java.util.Optional;

/// Holds while the node can write to the ledger.
public record LedgerCheck(Ledger ledger) implements ReadinessCheck {

    @Override
    public Optional<String> problem() {
        return ledger.isCutOff()
                ? Optional.of("its database does not answer; this node refuses donations until it does")
                : Optional.empty();
    }
}
