package com.example.auction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.spring.test.AutoConfigurePandoDatabase;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.webmvc.test.autoconfigure.WebMvcTest;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;

/// The controller with the entities and a temporary database.
@WebMvcTest
@AutoConfigurePandoDatabase
@Import(LotTable.class)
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

    @Test
    void anInvalidFilterIsABadRequest() {
        assertThat(mvc.get().uri("/auctions?search=&status=")).hasStatusOk();
        assertThat(mvc.get().uri("/auctions?page=0")).hasStatus(HttpStatus.BAD_REQUEST);
        assertThat(mvc.get().uri("/auctions?status=LOST")).hasStatus(HttpStatus.BAD_REQUEST);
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
