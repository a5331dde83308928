package com.example.auction;

import dev.pando.Pando;
import dev.pando.spring.ClusterScheduled;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/// Logs the previous day's sales, on one instance of the cluster.
@Component
record NightlyReport(Pando pando) {

    private static final Logger log = LoggerFactory.getLogger(NightlyReport.class);

    @ClusterScheduled(name = "nightly-report", cron = "${auction.report-cron}")
    void run(Instant due) {
        LocalDate day = LocalDate.ofInstant(due, ZoneOffset.UTC).minusDays(1);
        Sales.Total total = pando.state(new Sales(day));
        log.info("Report of {}: {} lots sold for {} cents on {}", due, total.lots(), total.cents(), day);
    }
}
