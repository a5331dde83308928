package com.example.auction;

import dev.pando.EntityException;
import dev.pando.Pando;
import dev.pando.spring.ClusterScheduled;
import java.util.Map;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/// Updates the rows of lots that a version without the table has stored, changed or removed. It repeats, because
/// such a version still runs during a rolling upgrade.
@Component
record Backfill(Pando pando, LotTable table) {

    private static final Logger log = LoggerFactory.getLogger(Backfill.class);

    @EventListener(ApplicationReadyEvent.class)
    @ClusterScheduled(name = "backfill", every = "10m")
    void run() {
        Map<Auction, Long> rows = table.versions();
        try {
            pando.states(Auction.class).forEach(stored -> {
                if (!Objects.equals(
                        rows.remove(stored.getKey()), stored.getValue().version())) {
                    reindex(stored.getKey());
                }
            });
            rows.keySet().forEach(this::reindex);
        } catch (EntityException e) {
            log.warn("The table of lots may be incomplete until the next run: {}", e.getMessage());
        }
    }

    /// The auction writes the row itself. A copy of the state that we have read could overwrite a newer bid.
    private void reindex(Auction auction) {
        pando.call(auction, new Auction.Reindex());
    }
}
