package com.example.finance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.spring.test.AutoConfigurePando;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.webmvc.test.autoconfigure.WebMvcTest;
import org.springframework.context.annotation.Import;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

@WebMvcTest
@AutoConfigurePando
@Import(CampaignConfiguration.class)
class DonationWebTest {
    @Test
    void aRequestReachesItsWorker(@Autowired MockMvcTester mvc) {
        assertThat(mvc.post().uri("/donate/flood?cents=500"))
                .bodyJson()
                .extractingPath("total")
                .isEqualTo(500);
    }
}
