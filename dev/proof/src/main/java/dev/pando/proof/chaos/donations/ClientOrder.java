package dev.pando.proof.chaos.donations;

import com.fasterxml.jackson.annotation.JsonTypeInfo;

/// A line to the process of the clients, after its [ClientsSettings].
@JsonTypeInfo(use = JsonTypeInfo.Id.MINIMAL_CLASS)
sealed interface ClientOrder {

    /// Erases the donor of a donation through a node, and retries until that succeeds.
    record Erase(int number, int node) implements ClientOrder {}

    /// The faults are over: report totals and conflicts after the last request, and end.
    record Finish() implements ClientOrder {}
}
