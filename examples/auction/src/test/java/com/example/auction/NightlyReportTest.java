package com.example.auction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.Pando;
import dev.pando.spring.test.PandoTest;
import java.time.Instant;
import java.time.LocalDate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/// The test slice: all entities in memory, without a database or schedules.
@PandoTest
@ExtendWith(OutputCaptureExtension.class)
class NightlyReportTest {

    @Test
    void reportsThePreviousDay(@Autowired Pando pando, CapturedOutput output) {
        pando.call(new Sales(LocalDate.parse("2026-03-01")), new Sales.Add(500));
        pando.call(new Sales(LocalDate.parse("2026-03-01")), new Sales.Add(250));
        pando.call(new Sales(LocalDate.parse("2026-03-02")), new Sales.Add(900));

        new NightlyReport(pando).run(Instant.parse("2026-03-02T02:00:00Z"));

        assertThat(output).contains("2 lots sold for 750 cents on 2026-03-01");
    }
}
