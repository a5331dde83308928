import dev.pando.core.*;
import dev.pando.donations.*;

class Main {

    static void main() {
        try (LedgerServer server = LedgerServer.inMemory();
                Ledger ledger = Ledger.open(server.config())) {
            Donation gift = SampleDonations.stream(1).findFirst().orElseThrow();
            Token token = new Token(1, NodeName.of("alpha"), 1);
            ledger.record(new Entry(gift, Zakat.of(gift.amount()), "consumer", "alpha", "worker", token));
            IO.println("donations: " + ledger.report().totals());
        }
    }
}
