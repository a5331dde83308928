package com.example.auction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.spring.test.AutoConfigurePando;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.webmvc.test.autoconfigure.WebMvcTest;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;

/// The controller with the entities in memory.
@WebMvcTest
@AutoConfigurePando
class AuctionControllerTest {

    @Autowired
    MockMvcTester mvc;

    @Test
    void aRepeatedDepositCountsOnce() {
        assertThat(post("/deposits?name=ada", "first", "{\"cents\": 500}")).hasBodyTextEqualTo("500");
        assertThat(post("/deposits?name=ada", "first", "{\"cents\": 500}")).hasBodyTextEqualTo("500");
        assertThat(post("/deposits?name=ada", "second", "{\"cents\": 500}")).hasBodyTextEqualTo("1000");
    }

    @Test
    void aRefusedBidIsAConflictWithItsReason() {
        assertThat(post("/auctions/unknown/bids?name=ada", "first", "{\"cents\": 500}"))
                .hasStatus(HttpStatus.CONFLICT)
                .bodyText()
                .contains("This auction is not open.");
    }

    @Test
    void aNegativeAmountIsABadRequest() {
        assertThat(post("/deposits?name=bob", "first", "{\"cents\": -1}")).hasStatus(HttpStatus.BAD_REQUEST);
    }

    private MvcTestResult post(String uri, String key, String json) {
        return mvc.post()
                .uri(uri)
                .header("Idempotency-Key", key)
                .contentType(MediaType.APPLICATION_JSON)
                .content(json)
                .exchange();
    }
}
